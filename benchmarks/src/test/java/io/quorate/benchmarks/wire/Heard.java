package io.quorate.benchmarks.wire;

import java.util.ArrayList;
import java.util.List;

/** Records the responses that a codec reports. */
final class Heard implements AnswerListener {
    final List<String> answers = new ArrayList<>();

    @Override
    public void done(long number, long stamp) {
        answers.add(number + (stamp == Content.NO_STAMP ? " done" : " has " + stamp));
    }

    @Override
    public void missing(long number) {
        answers.add(number + " missing");
    }

    @Override
    public void refused(long number, String why) {
        answers.add(number + " refused: " + why);
    }
}
