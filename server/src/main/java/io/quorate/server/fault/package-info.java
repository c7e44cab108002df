/** Fault injection for nodes that are started by tests. */
@NullMarked
package io.quorate.server.fault;

import org.jspecify.annotations.NullMarked;
