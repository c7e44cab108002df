/** Durable, private directories. Every adapter may use this package. */
@NullMarked
package io.quorate.server.files;

import org.jspecify.annotations.NullMarked;
