package io.quorate.storage.store.cache;

import io.quorate.api.Bytes;
import java.util.List;

/** The clients' keys of one replica in the store. Each method throws if the store is closed or unreadable. */
public interface StoredKeys {
    /** Estimates what a scan of all of them reads. */
    long bytes();

    /** Returns some consecutive keys from this one on, including expired ones; none only at the end. It may pause. */
    List<Bytes> from(Bytes first);
}
