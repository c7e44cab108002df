/**
 * Serves the page of {@code quorate lab}, and the film of each link that the page asks for. The page is in {@code
 * resources/lab}; the runs are made by {@code simulation.lab}.
 */
@NullMarked
package io.quorate.cli.lab;

import org.jspecify.annotations.NullMarked;
