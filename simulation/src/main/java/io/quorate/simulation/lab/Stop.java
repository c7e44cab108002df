package io.quorate.simulation.lab;

import java.util.List;

/**
 * A point at which playback waits for the user, just before the clicks of the same millisecond.
 *
 * @param choices the answers to a question, or the label of a single button
 * @param right the index of the correct answer; -1 if there is no question
 */
public record Stop(int at, String text, List<String> choices, int right) {}
