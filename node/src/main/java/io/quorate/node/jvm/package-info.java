/** Tunes the JVM of a node: its event loops, its heap and the loading of its classes. */
@NullMarked
package io.quorate.node.jvm;

import org.jspecify.annotations.NullMarked;
