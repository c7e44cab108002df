package io.quorate.acceptance.torture.client;

import static io.quorate.acceptance.torture.client.LongRequestScripts.KEPT;
import static io.quorate.acceptance.torture.client.LongRequestScripts.MEMBERS;
import static io.quorate.acceptance.torture.client.LongRequestScripts.SIDES;

import io.quorate.acceptance.harness.Polling;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Redis clients that share the keys of {@link LongRequestScripts}. At each worker, one sends a long request at the start
 * of each round, and another sends short commands. Scripts declare their keys or not, at random.
 *
 * <p>The invariants hold whether or not a call with an unknown outcome is applied. In a serial order, tickets only grow,
 * so a write skew between the two sides or a lost write repeats a ticket.
 */
final class LongRequestClients extends RedisWorkload {
    private static final int DATABASE = 3;

    private static final long ROUND_MILLIS = 4_000;
    private static final long PAUSE_MILLIS = 100;
    private static final int OTHER_KEYS = 100;

    /** DBSIZE may count expired keys until they are removed. */
    private static final Duration EXPIRY_TIMEOUT = Duration.ofSeconds(30);

    private final Set<Long> tickets = ConcurrentHashMap.newKeySet();

    // The highest numbers that have been acknowledged.
    private final AtomicLong lastTicket = new AtomicLong();
    private final AtomicLong lastLogged = new AtomicLong();
    private final Map<String, Long> partTickets = new ConcurrentHashMap<>();

    LongRequestClients(TorturedCluster cluster) {
        super(cluster);
        SplittableRandom seeds = new SplittableRandom(cluster.plan.seed);
        for (String worker : RunPlan.WORKERS) {
            SplittableRandom ofLong = seeds.split();
            SplittableRandom ofShort = seeds.split();
            startClient(worker, DATABASE, (connection, _) -> new Client(connection, ofLong).sendLongRequests());
            startClient(worker, DATABASE, (connection, _) -> new Client(connection, ofShort).sendShortCommands());
        }
    }

    private final class Client {
        private final RedisConnection connection;
        private final SplittableRandom random;

        Client(RedisConnection connection, SplittableRandom random) {
            this.connection = connection;
            this.random = random;
        }

        void sendLongRequests() throws IOException {
            createSource();
            while (Pause.millis(ROUND_MILLIS - System.currentTimeMillis() % ROUND_MILLIS) && !isStopped()) {
                switch (random.nextInt(8)) {
                    case 0 -> storeAndTrim(":" + MEMBERS, "ZUNIONSTORE", "board", "1", "source");
                    case 1 -> storeAndTrim(":1", "COPY", "source", "board", "REPLACE");
                    case 2 -> {
                        append(LongRequestScripts.APPENDED);
                        expect("trims", Set.of("+OK"), "LTRIM", "log", "-" + KEPT, "-1");
                    }
                    case 3, 4 -> expect("long reads", Set.of("ok"), auditCommand(LongRequestScripts.LONG_SPIN));
                    default -> takeTicket(LongRequestScripts.PARTS);
                }
            }
        }

        /** In every second round, they write only other keys, so that some long requests have no conflict. */
        void sendShortCommands() throws IOException {
            createSource();
            while (Pause.millis(PAUSE_MILLIS) && !isStopped()) {
                boolean conflicts = System.currentTimeMillis() / ROUND_MILLIS % 2 == 0;
                String other = "other:" + random.nextInt(OTHER_KEYS);
                switch (random.nextInt(conflicts ? 8 : 5)) {
                    case 0 -> expect("short", Set.of("ok"), auditCommand(0));
                    case 1 -> expect("short", Set.of("+OK"), "SET", other, "v");
                    case 2 -> expect("short", Set.of("+OK"), "SET", other, "v", "PX", "500");
                    case 3 -> expect("short", Set.of("v", "$-1"), "GET", other);
                    case 4 -> expect("short", Set.of(":0", ":1"), "DEL", other);
                    case 5 -> expect("short", Set.of("ok"), "EVAL", LongRequestScripts.TRANSFER, "1", "source");
                    case 6 -> append(1);
                    default -> takeTicket(0);
                }
            }
        }

        private void createSource() throws IOException {
            if (!expect("starts", Set.of(":" + MEMBERS), "EVAL", LongRequestScripts.CREATE_SOURCE, "0")) {
                throw new IOException("the source may not exist");
            }
        }

        private void storeAndTrim(String reply, String... store) throws IOException {
            expect("stores", Set.of(reply), store);
            expect("trims", Set.of(":0", ":" + (MEMBERS - KEPT)), "ZREMRANGEBYRANK", "board", "0", "-" + (KEPT + 1));
        }

        private void takeTicket(int parts) throws IOException {
            String side = SIDES.get(random.nextInt(SIDES.size()));
            String[] command = eval(LongRequestScripts.TAKE_TICKET, LongRequestScripts.ticketKeys(side), side, parts);
            next(parts > 0, "ticket", lastTicket, command).ifPresent(ticket -> {
                violations.require(
                        tickets.add(ticket), "two scripts took the ticket %d: a write skew or a lost write", ticket);
                partTickets.merge(side, parts > 0 ? ticket : 0, Math::max);
            });
        }

        private void append(int elements) throws IOException {
            String[] command = eval(LongRequestScripts.APPEND, LongRequestScripts.LOG_KEYS, elements);
            next(elements > 1, "log number", lastLogged, command);
        }

        /** Runs a script whose reply must exceed all that were acknowledged before it was sent. */
        private Optional<Long> next(boolean isLong, String name, AtomicLong last, String[] command) throws IOException {
            long before = last.get();
            Optional<Long> number =
                    call(isLong ? "long writes" : "short", command).map(reply -> Long.parseLong(reply.substring(1)));
            number.ifPresent(found -> {
                last.accumulateAndGet(found, Math::max);
                violations.require(
                        found > before, "a script took the %s %d after %d: a lost write", name, found, before);
            });
            return number;
        }

        String[] auditCommand(int spins) {
            return eval(
                    LongRequestScripts.AUDIT,
                    LongRequestScripts.AUDITED_KEYS,
                    spins,
                    partTickets.getOrDefault("a", 0L),
                    partTickets.getOrDefault("b", 0L),
                    lastLogged.get());
        }

        private String[] eval(String script, List<String> keys, Object... arguments) {
            List<String> declared = random.nextBoolean() ? keys : List.of();
            List<String> command = new ArrayList<>(List.of("EVAL", script, Integer.toString(declared.size())));
            command.addAll(declared);
            Stream.of(arguments).map(String::valueOf).forEach(command::add);
            return command.toArray(String[]::new);
        }

        /** Returns whether the command was acknowledged. */
        private boolean expect(String kind, Set<String> replies, String... command) throws IOException {
            Optional<String> reply = call(kind, command);
            reply.ifPresent(found -> violations.require(
                    replies.contains(found), "among long requests, %s returned '%s'", command[0], found));
            return reply.isPresent();
        }

        private Optional<String> call(String kind, String... command) throws IOException {
            Optional<String> reply = LongRequestClients.this.call(connection, command);
            reply.ifPresent(_ -> count(kind));
            return reply;
        }
    }

    @Override
    void check() {
        read("the keys of the long requests", DATABASE, connection -> {
            String reply = connection.call(new Client(connection, new SplittableRandom(0)).auditCommand(1));
            violations.require(reply.equals("ok"), "after the long requests, %s", reply);
        });
        violations.require(counted("long writes") > 0, "no long write was acknowledged");
        IntStream.rangeClosed(0, DATABASE)
                .forEach(database -> read(
                        "database " + database,
                        database,
                        connection -> Polling.untilSolved(EXPIRY_TIMEOUT, () -> miscount(connection))
                                .ifPresent(problem -> violations.violation("database " + database + ": " + problem))));
    }

    /** Returns how the key count of a database differs from a scan. */
    private static Optional<String> miscount(RedisConnection connection) {
        try {
            String counted = connection.call("DBSIZE");
            String listed = connection.callRaw("KEYS *").lines().findFirst().orElseThrow();
            return counted.startsWith(":") && listed.equals("*" + counted.substring(1))
                    ? Optional.empty()
                    : Optional.of(
                            "DBSIZE returns '" + counted + "', but the reply to KEYS begins with '" + listed + "'");
        } catch (IOException e) {
            return Optional.of("the keys cannot be counted: " + e);
        }
    }
}
