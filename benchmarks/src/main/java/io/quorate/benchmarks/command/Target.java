package io.quorate.benchmarks.command;

import io.quorate.benchmarks.load.CodecFactory;
import io.quorate.benchmarks.wire.Content;
import io.quorate.benchmarks.wire.EtcdCodec;
import io.quorate.benchmarks.wire.HttpCodec;
import io.quorate.benchmarks.wire.RedisCodec;
import io.quorate.benchmarks.wire.Wait;

/** The values of {@code --target}. */
enum Target {
    quorate,
    redis,
    etcd;

    CodecFactory codecFactory(Protocol protocol, Content content, Wait redisWait) {
        return switch (this) {
            case quorate ->
                protocol == Protocol.http
                        ? slots -> new HttpCodec(content)
                        : slots -> new RedisCodec(content, Wait.NOTHING);
            case redis -> slots -> new RedisCodec(content, redisWait);
            case etcd -> slots -> new EtcdCodec(content, slots);
        };
    }
}
