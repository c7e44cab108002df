/** What a test may do to a process of its own. */
@NullMarked
package io.quorate.server.fault;

import org.jspecify.annotations.NullMarked;
