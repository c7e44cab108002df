/** Creates folders that survive a power failure and that other accounts cannot read. Every adapter may use it. */
@NullMarked
package io.quorate.server.files;

import org.jspecify.annotations.NullMarked;
