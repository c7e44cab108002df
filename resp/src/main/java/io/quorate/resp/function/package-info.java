/** The libraries of Redis functions: how they are stored, cached and dumped (ADR 62). */
@NullMarked
package io.quorate.resp.function;

import org.jspecify.annotations.NullMarked;
