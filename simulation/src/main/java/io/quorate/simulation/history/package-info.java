/** Histories of client operations, their file format, and the linearizability checker. */
@NullMarked
package io.quorate.simulation.history;

import org.jspecify.annotations.NullMarked;
