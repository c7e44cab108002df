package io.quorate.cli.mirror;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.cli.client.RequestFailedException;
import java.util.List;
import java.util.Optional;

/** The keys of a cluster. Calls block, and take as many keys as a batch does. Thread-safe. */
interface Site {
    /** A version, or the lack of one, that is to replace exactly that revision. */
    record Copy(Bytes key, Optional<Record> version, Revision expected) {}

    /** How far the cluster's clock is ahead of this process's; negative if it is behind. */
    long aheadMillis() throws RequestFailedException;

    List<Optional<Record>> read(List<Bytes> keys) throws RequestFailedException;

    /**
     * For each copy the key's revision now; empty where somebody else had changed it. After a refusal, any of them may have
     * been written.
     */
    List<Optional<Revision>> write(List<Copy> copies) throws RequestFailedException;

    /**
     * The salvages and restores after which keys may be missing or older, as the active controller names them. Refuses if
     * another cluster has taken this one's address.
     */
    List<String> rollbacks() throws RequestFailedException;
}
