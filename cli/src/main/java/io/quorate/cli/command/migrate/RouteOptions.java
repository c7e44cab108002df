package io.quorate.cli.command.migrate;

import io.quorate.cli.command.DefaultPassword;
import io.quorate.cli.command.RedisTlsOptions;
import io.quorate.node.cluster.CredentialsFile;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.key.DatabaseMapping;
import io.quorate.transfer.migrate.Route;
import io.quorate.transfer.redis.RedisAddress;
import io.quorate.transfer.redis.RedisSockets;
import io.quorate.transfer.redis.ServerKind;
import io.quorate.transfer.redis.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name the two sides of a migration. */
final class RouteOptions {
    @Parameters(
            index = "0",
            paramLabel = "SOURCE",
            description =
                    "The redis:// or rediss:// URL of a primary, of a node of a Redis Cluster, or of a Sentinel. Separate alternatives with commas. The password may be in REDISCLI_AUTH.")
    private String source = "";

    @Parameters(
            index = "1",
            paramLabel = "TARGET",
            description = "The URLs of the Redis ports of one or more Quorate workers, separated by commas.")
    private String target = "";

    @Option(
            names = "--sentinel",
            paramLabel = "MASTER",
            description = "SOURCE names Sentinels, which monitor this master.")
    private Optional<String> master = Optional.empty();

    @Option(
            names = "--sentinel-credentials",
            paramLabel = "FILE",
            description = "The credentials file for the Sentinels. Default: they need none.")
    private Optional<Path> sentinelCredentials = Optional.empty();

    @Option(
            names = "--db",
            paramLabel = "FROM:TO",
            split = ",",
            description =
                    "Migrates only the database FROM of Redis, as database TO of Quorate; may be repeated. Default: all, under their own numbers.")
    private List<String> databases = new ArrayList<>();

    @Mixin
    private RedisTlsOptions tls = new RedisTlsOptions();

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            defaultValue = "${env:CA_FILE}",
            description = "The CA certificate of Quorate. Default: CA_FILE.")
    private Optional<Path> ca = Optional.empty();

    @Option(
            names = "--credentials",
            paramLabel = "FILE",
            defaultValue = "${env:CREDENTIALS}",
            description = "The credentials file for Quorate. Default: CREDENTIALS.")
    private Optional<Path> credentials = Optional.empty();

    @Mixin
    private DefaultPassword password = new DefaultPassword();

    Route route(boolean isReverse) throws IOException, CommandFailedException {
        List<RedisAddress> sources =
                addresses(source, Optional.ofNullable(System.getenv("REDISCLI_AUTH")), tls.needsTls());
        List<RedisAddress> targets = addresses(target, password.read(System.getenv()), ca.isPresent());
        if (master.isEmpty() && sentinelCredentials.isPresent()) {
            throw CommandFailedException.usage("--sentinel-credentials requires --sentinel.");
        }
        RedisAddress sentinel = authenticated(sources.getFirst().as("", ""), sentinelCredentials);
        RedisAddress first = targets.getFirst();
        RedisAddress worker =
                authenticated(first.user().isEmpty() ? first.as("default", first.password()) : first, credentials);
        RedisSockets workers = new RedisSockets(worker, ca, Optional.empty(), Optional.empty());
        return Route.of(
                new Servers(
                        sources,
                        tls.sockets(sources.getFirst()),
                        master.map(name -> new Servers.Sentinel(name, sentinel.user(), sentinel.password())),
                        ServerKind.REDIS),
                new Servers(targets, workers, Optional.empty(), ServerKind.QUORATE),
                DatabaseMapping.parse(Optional.empty(), databases),
                isReverse);
    }

    private static RedisAddress authenticated(RedisAddress address, Optional<Path> file) throws CommandFailedException {
        if (file.isEmpty()) {
            return address;
        }
        CredentialsFile read = CredentialsFile.read(file.get());
        return address.as(read.user(), read.secret());
    }

    private static List<RedisAddress> addresses(String urls, Optional<String> password, boolean needsTls)
            throws CommandFailedException {
        List<RedisAddress> addresses = new ArrayList<>();
        for (String url : urls.split(",(?=\\w+://)", -1)) {
            RedisAddress address = RedisAddress.parse(url, password);
            addresses.add(address);
            if (address.database().isPresent()) {
                throw CommandFailedException.usage(
                        "Remove the database from " + address + ". To choose databases, use --db FROM:TO.");
            }
            if (address.tls() != (needsTls || addresses.getFirst().tls())) {
                throw CommandFailedException.usage("With TLS, every address of that side must begin with rediss://.");
            }
        }
        return addresses;
    }
}
