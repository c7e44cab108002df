package io.quorate.benchmarks.command;

import io.quorate.benchmarks.load.WireFactory;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.EtcdWire;
import io.quorate.benchmarks.wire.HttpWire;
import io.quorate.benchmarks.wire.RedisWire;
import io.quorate.benchmarks.wire.Wait;

/** The values of {@code --target}. */
enum Target {
    quorate,
    redis,
    etcd;

    WireFactory wires(Protocol protocol, Content content, Wait redisWait) {
        return switch (this) {
            case quorate ->
                protocol == Protocol.http
                        ? slots -> new HttpWire(content)
                        : slots -> new RedisWire(content, Wait.NOTHING);
            case redis -> slots -> new RedisWire(content, redisWait);
            case etcd -> slots -> new EtcdWire(content, slots);
        };
    }
}
