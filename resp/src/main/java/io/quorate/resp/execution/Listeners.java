package io.quorate.resp.execution;

import io.netty.channel.ChannelPipeline;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Where the Redis server accepts ordinary clients.
 *
 * @param bind the entries of REDIS_BIND; empty for the host of the other ports
 * @param hasPort whether REDIS_PORT is on
 * @param tlsHook makes a new connection of the TLS port reject plaintext
 * @param socket the path of the Unix domain socket
 * @param socketMode its permission bits
 */
public record Listeners(
        List<String> bind,
        boolean hasPort,
        OptionalInt tlsPort,
        Consumer<ChannelPipeline> tlsHook,
        Optional<Path> socket,
        int socketMode) {}
