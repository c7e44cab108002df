/** The expressions of {@code APPLY} and {@code FILTER}, and the values that they compute. */
@NullMarked
package io.quorate.redis.expression;

import org.jspecify.annotations.NullMarked;
