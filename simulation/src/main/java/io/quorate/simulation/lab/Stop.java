package io.quorate.simulation.lab;

import java.util.List;

/**
 * A moment at which a film waits for its viewer. It comes just before the clicks of its millisecond.
 *
 * @param choices the answers to a question, or the one button that goes on
 * @param right the place of the right answer; -1 if there is no question
 */
public record Stop(int at, String text, List<String> choices, int right) {}
