package io.quorate.transfer.key;

import io.quorate.platform.failure.CommandFailedException;
import java.io.IOException;

/** An open file, server, backup or snapshot of a cluster. It can be read once. */
public interface KeySource {
    /** Writes all items to the target, in order, and releases the input, also if either side fails. */
    void copyTo(KeyTarget target) throws IOException, CommandFailedException;
}
