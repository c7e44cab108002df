package io.quorate.transfer.collection;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.client.ListOptions;
import io.quorate.client.PageResult;
import io.quorate.client.QuorateClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.List;
import java.util.Optional;

/** The reads of {@link ClusterCalls} that an export needs. A node serves them without HTTP. Thread-safe. */
public interface ClusterReads {
    List<Optional<Record>> read(List<Bytes> keys) throws RequestFailedException;

    PageResult.Page list(ListOptions options) throws RequestFailedException;

    Optional<WholeKey> collection(Bytes key, Optional<String> snapshot) throws RequestFailedException;

    static ClusterReads of(QuorateClient client) {
        return new ClusterReads() {
            @Override
            public List<Optional<Record>> read(List<Bytes> keys) throws RequestFailedException {
                return ClusterCalls.read(client, keys);
            }

            @Override
            public PageResult.Page list(ListOptions options) throws RequestFailedException {
                return ClusterCalls.list(client, options);
            }

            @Override
            public Optional<WholeKey> collection(Bytes key, Optional<String> snapshot) throws RequestFailedException {
                return ClusterCalls.collection(client, key, snapshot);
            }
        };
    }
}
