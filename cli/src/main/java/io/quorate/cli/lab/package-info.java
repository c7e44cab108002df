/**
 * Serves the page of {@code quorate lab} and the recording of each run that it requests. The page is in {@code
 * resources/lab}; {@code simulation.lab} produces the recordings.
 */
@NullMarked
package io.quorate.cli.lab;

import org.jspecify.annotations.NullMarked;
