/** The leader role. Start with {@code Leader}, which describes the other classes. */
@NullMarked
package io.quorate.core.replica.lead;

import org.jspecify.annotations.NullMarked;
