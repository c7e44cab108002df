package io.quorate.transfer.key;

import io.quorate.platform.failure.CommandFailedException;
import java.io.IOException;

/** Receives the items of a {@link KeySource}. An exception ends the transfer. */
public interface KeyTarget {
    /** Takes ownership of a key: the target closes it once it has been written. */
    void write(Item item) throws IOException, CommandFailedException;

    /** @param location names the place of the item in its source, such as {@code line 7} */
    default void write(String location, Item item) throws IOException, CommandFailedException {
        write(item);
    }
}
