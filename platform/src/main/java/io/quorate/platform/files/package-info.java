/** Durable, private directories, class path resources, and the classes of I/O errors. Every adapter may use this package. */
@NullMarked
package io.quorate.platform.files;

import org.jspecify.annotations.NullMarked;
