package io.quorate.core.worker;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Member;
import io.quorate.core.redis.RunRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Assigns each writing Redis request a slot, in which the partition stores its replies for retries. A slot is reused as
 * soon as its request has ended, so a partition has no more slots than the gateway had concurrent requests for it,
 * however many connections come and go.
 */
final class RetrySlots {

    private static final class Pool {
        final Deque<Integer> free = new ArrayDeque<>();
        int created;
    }

    private final long gateway;
    private final Map<Integer, Pool> pools = new LinkedHashMap<>();
    private long sequence;

    RetrySlots(Member self, long incarnation) {
        this.gateway = Bytes.utf8(self.disk() + "/" + incarnation).hash(0);
    }

    RunRequest.Attempt acquire(int partition) {
        Pool pool = pools.computeIfAbsent(partition, _ -> new Pool());
        int slot = pool.free.isEmpty() ? pool.created++ : pool.free.pop();
        return new RunRequest.Attempt(gateway, slot, ++sequence, false);
    }

    void release(int partition, RunRequest.Attempt attempt) {
        Objects.requireNonNull(pools.get(partition)).free.push(attempt.slot());
    }
}
