/** The deterministic core: state machines that turn inputs into effects, without I/O, threads, clocks or randomness. */
@NullMarked
package io.quorate.core;

import org.jspecify.annotations.NullMarked;
