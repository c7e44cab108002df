package io.quorate.cli.command;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.redis.RedisAddress;
import io.quorate.transfer.redis.RedisSockets;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The TLS files for a Redis or Valkey server. */
public final class RedisTlsOptions {
    @Option(
            names = "--redis-ca",
            paramLabel = "FILE",
            description = "For rediss://, the CA certificates to trust, in PEM. Default: the system's CAs.")
    private Optional<Path> ca = Optional.empty();

    @Option(names = "--redis-cert", paramLabel = "FILE", description = "For rediss://, a client certificate in PEM.")
    private Optional<Path> certificate = Optional.empty();

    @Option(
            names = "--redis-key",
            paramLabel = "FILE",
            description = "The private key of --redis-cert, in PEM. Default: the same file.")
    private Optional<Path> key = Optional.empty();

    public boolean needsTls() throws CommandFailedException {
        if (key.isPresent() && certificate.isEmpty()) {
            throw CommandFailedException.usage("--redis-key requires --redis-cert.");
        }
        return ca.isPresent() || certificate.isPresent();
    }

    public RedisSockets sockets(RedisAddress address) throws CommandFailedException {
        return new RedisSockets(address, ca, certificate, key);
    }
}
