package io.quorate.http.controller;

import io.quorate.core.cluster.Durabilities;
import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.port.ControllerService;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.ProblemException;
import io.quorate.http.monitor.DatabaseCounts;
import io.quorate.http.outgoing.NodeHttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Handles the cluster's Redis settings, and the sizes, limits and durabilities of its databases. */
final class RedisHandler {
    private static final JsonBody<AdminApi.RedisSettings> SETTINGS = new JsonBody<>(
            AdminApi.RedisSettings.class,
            JsonBody.SMALL,
            "one or more members of {\"profile\": true, \"database\": 16, \"redeliver\": true, \"allowFlush\": true}, with a database from 0 to 255");
    private static final JsonBody<AdminApi.LimitUpdate> LIMIT = new JsonBody<>(
            AdminApi.LimitUpdate.class,
            JsonBody.SMALL,
            "{\"database\": 1, \"maxBytes\": 200000000, \"policy\": \"allkeys-lru\"}, with 0 bytes for no limit, or at least "
                    + SizeLimit.MIN_BYTES);
    private static final JsonBody<AdminApi.DefaultLimitUpdate> DEFAULT_LIMIT = new JsonBody<>(
            AdminApi.DefaultLimitUpdate.class,
            JsonBody.LARGE,
            "one or both members of {\"maxBytes\": 200000000, \"policy\": \"allkeys-lru\"}, with 0 bytes for no limit, or at least "
                    + SizeLimit.MIN_BYTES);
    private static final JsonBody<AdminApi.DurabilityUpdate> DURABILITY = new JsonBody<>(
            AdminApi.DurabilityUpdate.class,
            JsonBody.SMALL,
            "{\"database\": 1, \"durability\": \"relaxed\"}, with durable, relaxed or default; or without a database, to set the default");

    private final ControllerService service;
    private final NodeHttpClient upstream;
    private final RedisConfigChanges changes;
    private List<AdminApi.Database> scraped = List.of();

    RedisHandler(ControllerService service, NodeHttpClient upstream, RedisConfigChanges changes) {
        this.service = service;
        this.upstream = upstream;
        this.changes = changes;
    }

    void configure(Exchange exchange) {
        SETTINGS.read(exchange, (update, json) -> {
            SETTINGS.require(
                    !json.isEmpty() && Numbering.isValid(update.database().orElse(0)));
            exchange.auditDetail(json);
            change(
                    exchange,
                    config -> config.withProfile(update.profile().orElse(config.profile()))
                            .with(update.database(), update.redeliver(), update.allowFlush()),
                    () -> exchange.respond(AdminApi.RedisSettings.of(service.redisConfig())));
        });
    }

    void limit(Exchange exchange) {
        LIMIT.read(exchange, (update, json) -> {
            long bytes = update.maxBytes();
            LIMIT.require(Numbering.isValid(update.database()) && isLimit(bytes));
            Database database = service.redisConfig().numbering().database(update.database());
            if (database.isSharded()) {
                throw ProblemException.badRequest("Database " + update.database()
                        + " is sharded and holds the keys of HTTP clients, so it cannot have a limit."
                        + (update.database() == 0 ? " Use another database, or REDIS_PROFILE=yes." : ""));
            }
            SizeLimit.Policy policy = update.policy()
                    .map(label -> SizeLimit.Policy.parse(label).orElseThrow(LIMIT::invalid))
                    .orElse(service.redisConfig().limitOf(database).policy());
            exchange.auditDetail(json);
            change(
                    exchange,
                    config -> config.with(new SizeLimit(database, bytes, policy)),
                    () -> respond(exchange, DatabaseCounts.UNKNOWN));
        });
    }

    /** Succeeds only once the workers have the change, because until then a leader may acknowledge writes before their sync. */
    void durability(Exchange exchange, DurabilityRollout rollout) {
        DURABILITY.read(exchange, (update, json) -> {
            Optional<Durability> wanted = Durability.parse(update.durability());
            DURABILITY.require(Numbering.isValid(update.database().orElse(0))
                    && (wanted.isPresent()
                            || (update.database().isPresent()
                                    && update.durability().equals(AdminApi.DurabilityUpdate.DEFAULT))));
            exchange.auditDetail(json);
            change(
                    exchange,
                    config -> update.database()
                            .map(number ->
                                    config.withDurability(config.numbering().database(number), wanted))
                            .orElseGet(() -> config.withDefaultDurability(wanted.orElseThrow())),
                    () -> rollout.await(exchange, () -> respond(exchange, DatabaseCounts.UNKNOWN)));
        });
    }

    /** Serves CONFIG SET, which the worker has authorized and audited, and the settings of a node. */
    void defaultLimit(Exchange exchange) {
        DEFAULT_LIMIT.read(exchange, (update, json) -> {
            DEFAULT_LIMIT.require(!json.isEmpty()
                    && isLimit(update.maxBytes().orElse(0L))
                    && update.parameters().stream().allMatch(RedisConfig::areParameters));
            Optional<SizeLimit.Policy> policy =
                    update.policy().map(label -> SizeLimit.Policy.parse(label).orElseThrow(DEFAULT_LIMIT::invalid));
            Optional<Durability> durability =
                    update.durability().map(label -> Durability.parse(label).orElseThrow(DEFAULT_LIMIT::invalid));
            change(
                    exchange,
                    config -> config.withDefaultLimit(update.maxBytes(), policy)
                            .withDefaultDurability(
                                    durability.orElse(config.durability().byDefault()))
                            .withParameters(update.parameters().orElse(config.parameters())),
                    () -> exchange.respond(defaultLimit()));
        });
    }

    private AdminApi.DefaultLimit defaultLimit() {
        SizeLimit limit = service.redisConfig().defaultLimit();
        return new AdminApi.DefaultLimit(limit.maxBytes(), limit.policy().label());
    }

    private static boolean isLimit(long bytes) {
        return bytes == 0 || (bytes >= SizeLimit.MIN_BYTES && bytes <= SizeLimit.MAX_BYTES);
    }

    private void change(Exchange exchange, UnaryOperator<RedisConfig> change, Runnable done) {
        Consumer<Optional<String>> callback = JsonBody.onSuccess(exchange, done);
        changes.change(change, reason -> callback.accept(Optional.of(reason)), callback);
    }

    void databases(Exchange exchange) {
        exchange.query(List.of());
        DatabaseCounts.fetch(service, upstream, exchange.guarded(counts -> respond(exchange, counts)));
    }

    /** Counts the databases for the metrics. A count involves every leader, so a cluster without limits has none. */
    void beforeScrape(Exchange exchange, Runnable scrape) {
        if (!service.status().active()
                || service.redisConfig().limits().stream().allMatch(limit -> limit.maxBytes() == 0)) {
            scraped = List.of();
            scrape.run();
            return;
        }
        DatabaseCounts.fetch(service, upstream, exchange.guarded(counts -> {
            scraped = list(counts);
            scrape.run();
        }));
    }

    List<AdminApi.Database> scraped() {
        return scraped;
    }

    private void respond(Exchange exchange, DatabaseCounts counts) {
        exchange.respond(new AdminApi.DatabaseList(
                list(counts),
                Optional.of(defaultLimit()).filter(limit -> limit.maxBytes() > 0),
                Optional.of(service.redisConfig().durability().byDefault().label())));
    }

    private List<AdminApi.Database> list(DatabaseCounts counts) {
        Numbering numbering = service.redisConfig().numbering();
        Durabilities durability = service.redisConfig().durability();
        List<AdminApi.Database> databases = new ArrayList<>();
        for (int number = 0; number < Database.COUNT; number++) {
            SizeLimit limit = service.redisConfig().limitOf(numbering.database(number));
            Optional<DatabaseCounts.Size> size = counts.of(limit.database());
            if (number == 0
                    || service.redisConfig().hasOwnLimit(limit.database())
                    || durability.hasOwn(limit.database())
                    || size.filter(each -> each.keys() > 0).isPresent()) {
                databases.add(new AdminApi.Database(
                        number,
                        Optional.of(limit.database())
                                .filter(database -> !database.isSharded())
                                .map(database ->
                                        database.partition(service.map().partitioning())),
                        size.map(DatabaseCounts.Size::keys),
                        size.map(DatabaseCounts.Size::bytes),
                        limit.maxBytes(),
                        limit.policy().label(),
                        Optional.of(durability.of(limit.database()).label())));
            }
        }
        return databases;
    }
}
