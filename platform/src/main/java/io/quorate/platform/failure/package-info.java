/** Failures that end a command or a start with one message and an exit code. */
@NullMarked
package io.quorate.platform.failure;

import org.jspecify.annotations.NullMarked;
