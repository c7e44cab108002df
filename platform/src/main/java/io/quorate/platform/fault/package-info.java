/** Fault injection for nodes that are started by tests. */
@NullMarked
package io.quorate.platform.fault;

import org.jspecify.annotations.NullMarked;
