/** The format and the destinations of the log of a process. */
@NullMarked
package io.quorate.node.logging;

import org.jspecify.annotations.NullMarked;
