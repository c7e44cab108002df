/** The simulated clients that check long requests and redelivery. */
@NullMarked
package io.quorate.simulation.queue;

import org.jspecify.annotations.NullMarked;
