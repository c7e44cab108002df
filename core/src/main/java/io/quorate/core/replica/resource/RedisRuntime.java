package io.quorate.core.replica.resource;

import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisEnvironment;

/**
 * What the leaders of a worker share to run Redis commands on its event loop.
 *
 * @param keyspace one is enough, because only one atomic command runs at a time
 * @param complex schedules scripts, transactions and commands on collections
 * @param simple schedules the other commands, so that they do not queue behind scripts
 */
public record RedisRuntime(Keyspace keyspace, RedisScheduler complex, RedisScheduler simple) {

    /** Returns the context of a request's commands, which is usually that of the previous one. */
    public Keyspace.Context contextOf(
            RedisBatch request, long nowMillis, KeyspaceEvents events, RedisEnvironment environment) {
        Keyspace.Context last = keyspace.context();
        boolean isSame = last.nowMillis() == nowMillis
                && last.database().equals(request.database())
                && last.maxValueBytes() == request.maxValueBytes()
                && last.events().equals(events)
                && last.environment().equals(environment);
        return isSame
                ? last
                : new Keyspace.Context(request.database(), nowMillis, request.maxValueBytes(), events, environment);
    }
}
