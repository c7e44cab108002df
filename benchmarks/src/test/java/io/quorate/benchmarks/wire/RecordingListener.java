package io.quorate.benchmarks.wire;

import java.util.ArrayList;
import java.util.List;

/** Records the responses that a codec reports. */
final class RecordingListener implements ResponseListener {
    final List<String> responses = new ArrayList<>();

    @Override
    public void done(long number, long stamp) {
        responses.add(number + (stamp == Content.NO_STAMP ? " done" : " has " + stamp));
    }

    @Override
    public void failed(long number, String why) {
        responses.add(number + " refused: " + why);
    }
}
