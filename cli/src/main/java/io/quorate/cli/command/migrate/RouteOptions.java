package io.quorate.cli.command.migrate;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.client.CredentialsFile;
import io.quorate.cli.migrate.Route;
import io.quorate.cli.migrate.ServerKind;
import io.quorate.cli.migrate.Servers;
import io.quorate.cli.source.DatabaseMapping;
import io.quorate.cli.source.RedisAddress;
import io.quorate.cli.source.RedisSockets;
import io.quorate.server.tls.InvalidCertificateException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
                    "Migrates only these databases. TO is 0 for the sharded keyspace, and N for {redis:N}; with the Redis profile, it is the clients' number. Default: clients find every database under its old number.")
    private List<String> databases = new ArrayList<>();

    @Option(names = "--redis-ca", paramLabel = "FILE", description = "The CA certificate of the source.")
    private Optional<Path> redisCa = Optional.empty();

    @Option(names = "--redis-cert", paramLabel = "FILE", description = "The client certificate for the source.")
    private Optional<Path> redisCertificate = Optional.empty();

    @Option(names = "--redis-key", paramLabel = "FILE", description = "The private key of --redis-cert.")
    private Optional<Path> redisKey = Optional.empty();

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            defaultValue = "${env:CA_FILE}",
            description = "The CA certificate of the target. Default: CA_FILE.")
    private Optional<Path> ca = Optional.empty();

    @Option(
            names = "--credentials",
            paramLabel = "FILE",
            defaultValue = "${env:CREDENTIALS}",
            description = "The credentials file for the target. Default: CREDENTIALS.")
    private Optional<Path> credentials = Optional.empty();

    Route route() throws IOException, CommandFailedException, InvalidCertificateException {
        List<RedisAddress> sources = addresses(
                source,
                Optional.ofNullable(System.getenv("REDISCLI_AUTH")),
                redisCa.isPresent() || redisCertificate.isPresent());
        List<RedisAddress> targets = addresses(target, Optional.empty(), ca.isPresent());
        if (master.isEmpty() && sentinelCredentials.isPresent()) {
            throw CommandFailedException.usage("--sentinel-credentials requires --sentinel.");
        }
        RedisAddress sentinel = authenticated(sources.getFirst().as("", ""), sentinelCredentials);
        RedisAddress worker = targets.getFirst();
        return Route.of(
                new Servers(
                        sources,
                        new RedisSockets(sources.getFirst(), redisCa, redisCertificate, redisKey),
                        master.map(name -> new Servers.Sentinel(name, sentinel.user(), sentinel.password())),
                        ServerKind.REDIS),
                new Servers(
                        targets,
                        new RedisSockets(
                                authenticated(
                                        worker.user().isEmpty() ? worker.as("default", worker.password()) : worker,
                                        credentials),
                                ca,
                                Optional.empty(),
                                Optional.empty()),
                        Optional.empty(),
                        ServerKind.QUORATE),
                DatabaseMapping.parse(sources.getFirst(), databases).targets());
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
