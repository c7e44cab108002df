package io.quorate.resp.command;

import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.KeyspaceEvents;
import io.quorate.core.redis.Reply;
import io.quorate.platform.net.DescriptorBudget;
import io.quorate.resp.client.ClientState;
import io.quorate.resp.client.Prepared;
import io.quorate.resp.execution.ServerOptions;
import io.quorate.resp.execution.ServerParameters;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One CONFIG SET. It changes nothing unless all its parameters are valid. */
final class ConfigChanges {
    static final String MAXMEMORY = "maxmemory";
    static final String POLICY = "maxmemory-policy";
    static final String APPENDFSYNC = "appendfsync";

    /** In Redis, {@code k} is 1,000 and {@code kb} is 1,024. */
    private static final Pattern MEMORY = Pattern.compile("(\\d{1,20})([kmg]?)(b?)");

    /**
     * The parameters that tune Redis's files, encodings and allocator, with the form of their values. No value promises more
     * than Quorate does anyway, so a process only keeps them for CONFIG GET.
     */
    private static final Pattern WITHOUT_EFFECT = Pattern.compile("""
        appendfsync=(always|everysec|no)
        | ( activerehashing | dynamic-hz | lazyfree-lazy-(eviction|expire|server-del|user-(del|flush))
          | no-appendfsync-on-rewrite | rdbcompression | aof-use-rdb-preamble )=(yes|no)
        | ( hz | maxmemory-samples | auto-aof-rewrite-(percentage|min-size) | list-compress-depth | set-max-intset-entries
          | (hash|set|zset)-max-(listpack|ziplist)-(entries|value) | list-max-(listpack|ziplist)-size )=(-\\d|\\d{1,9}[kmg]?b?|\\d{10,18})
        """, Pattern.COMMENTS);

    private static final Pattern SAVE_POINTS = Pattern.compile("(\\d{1,18} \\d{1,18}( |$)){0,100}");

    private final ClientState client;
    private final Map<String, String> current;
    private final Map<String, String> ofProcess = new HashMap<>();
    private Optional<Long> maxBytes = Optional.empty();
    private Optional<SizeLimit.Policy> policy = Optional.empty();
    private Optional<String> eventFlags = Optional.empty();
    private Optional<String> savePoints = Optional.empty();

    /** @param current what CONFIG GET shows */
    ConfigChanges(ClientState client, Map<String, String> current) {
        this.client = client;
        this.current = current;
    }

    Prepared prepare(Arguments arguments) throws CommandException {
        if (arguments.count() % 2 == 1) {
            throw Errors.syntax();
        }
        Set<String> names = new HashSet<>();
        for (int at = 2; at < arguments.count(); at += 2) {
            String name = arguments.keyword(at).toLowerCase(Locale.ROOT);
            if (!add(name, arguments.at(at + 1).asUtf8().orElse("?"))) {
                throw new CommandException("ERR Unknown option or number of arguments for CONFIG SET - '"
                        + Errors.abbreviate(arguments.at(at)) + "'");
            }
            if (!names.add(name)) {
                throw failed(name, "duplicate parameter");
            }
        }
        return maxBytes.isEmpty() && policy.isEmpty() && eventFlags.isEmpty()
                ? Prepared.ofAction(this::changeProcess)
                : new Prepared.Exclusive(this::changeLimit);
    }

    /** Returns false for an unknown parameter. */
    private boolean add(String name, String value) throws CommandException {
        switch (name) {
            case NotificationConfig.NAME ->
                eventFlags = Optional.of(KeyspaceEvents.parse(value)
                        .orElseThrow(() -> failed(name, "Invalid event class character. Use 'Ag$lshzxeKEtmdn'.")));
            case MAXMEMORY -> {
                long bytes = SizeLimit.supported(bytes(value));
                maxBytes = changesLimit(name, Long.toString(bytes)) ? Optional.of(bytes) : Optional.empty();
            }
            case POLICY -> {
                SizeLimit.Policy wanted = SizeLimit.Policy.parse(value)
                        .orElseThrow(() -> failed(
                                name,
                                "argument(s) must be one of the following: "
                                        + String.join(", ", SizeLimit.Policy.labels())));
                policy = changesLimit(name, wanted.label()) ? Optional.of(wanted) : Optional.empty();
            }
            case "save" -> {
                if (!SAVE_POINTS.matcher(value).matches()) {
                    throw failed(name, "Invalid save parameters");
                }
                if (!value.isEmpty() && client.settings.server().snapshots().isEmpty()) {
                    throw failed(name, "only a node of 'quorate serve' or 'quorate redis-server' writes snapshots");
                }
                savePoints = Optional.of(value);
                if (!value.strip().equals(current.get(name))) {
                    ofProcess.put(name, value);
                }
            }
            case ServerParameters.SLOWLOG_MICROS -> ofProcess.put(name, integer(name, value, -1, Long.MAX_VALUE));
            case ServerParameters.SLOWLOG_LENGTH -> ofProcess.put(name, integer(name, value, 0, Long.MAX_VALUE));
            case ServerParameters.TIMEOUT -> ofProcess.put(name, integer(name, value, 0, Integer.MAX_VALUE));
            case ServerParameters.MAX_CLIENTS ->
                ofProcess.put(name, integer(name, value, 1, DescriptorBudget.PROCESS.maxClients()));
            default -> {
                String text = value.toLowerCase(Locale.ROOT);
                if (name.equals(APPENDFSYNC)
                        && text.equals("always")
                        && client.settings.config().get().isRelaxed(client.database())) {
                    throw failed(name, "the selected database is relaxed; use 'quorate database durability'");
                }
                if (isWithoutEffect(name, text)) {
                    ofProcess.put(name, MEMORY.matcher(text).matches() ? Long.toString(bytes(text)) : text);
                    return true;
                }
                // Every write is logged already. CONFIG GET still tells a backup job that there is no file to copy.
                if (value.equalsIgnoreCase(current.get(name)) || (name.equals("appendonly") && text.equals("yes"))) {
                    return true;
                }
                if (current.containsKey(name) || name.equals("requirepass")) {
                    throw failed(name, "Quorate cannot change this parameter to that value while it runs");
                }
                return false;
            }
        }
        return true;
    }

    static boolean isWithoutEffect(String name, String value) {
        return WITHOUT_EFFECT.matcher(name + "=" + value).matches();
    }

    private static long bytes(String value) throws CommandException {
        Matcher parts = MEMORY.matcher(value.toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            throw failed(MAXMEMORY, "argument must be a memory value");
        }
        BigInteger unit = BigInteger.valueOf(parts.group(3).isEmpty() ? 1_000 : 1_024)
                .pow(parts.group(2).isEmpty() ? 0 : 1 + "kmg".indexOf(parts.group(2)));
        return new BigInteger(parts.group(1))
                .multiply(unit)
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue();
    }

    private static String integer(String name, String value, long min, long max) throws CommandException {
        if (!value.matches("-?\\d{1,18}")) {
            throw failed(name, "argument couldn't be parsed into an integer");
        }
        long number = Long.parseLong(value);
        if (number < min || number > max) {
            throw failed(name, "argument must be between " + min + " and " + max + " inclusive");
        }
        return Long.toString(number);
    }

    /** Where the default limit cannot be changed, or CONFIG GET would not show it, only the current value is accepted. */
    private boolean changesLimit(String name, String value) throws CommandException {
        boolean isCurrent = value.equals(current.get(name));
        client.gateway.requirePartitioning();
        String obstacle = "";
        if (client.database().isSharded()) {
            obstacle = "the selected database is sharded, so it cannot have a limit; select another";
        } else if (client.settings.config().get().hasOwnLimit(client.database())) {
            obstacle = "the selected database has a limit of its own; use 'quorate database limit'";
        }
        if (!obstacle.isEmpty() && !isCurrent) {
            throw failed(name, obstacle);
        }
        return obstacle.isEmpty() && !(isCurrent && client.transaction().isPresent());
    }

    private static CommandException failed(String name, String reason) {
        return new CommandException("ERR CONFIG SET failed (possibly related to argument '" + name + "') - " + reason);
    }

    private void changeLimit(Consumer<Reply> callback) {
        if (maxBytes.isEmpty() && policy.isEmpty()) {
            changeNotifications(callback);
            return;
        }
        ServerOptions.DefaultLimit limit = client.settings.server().defaultLimit();
        client.gateway.<Optional<String>>retrying(
                (_, done) -> limit.change(maxBytes, policy, done), Optional::isPresent, problem -> {
                    String change = "CONFIG SET"
                            + maxBytes.map(bytes -> " " + MAXMEMORY + " " + bytes)
                                    .orElse("")
                            + policy.map(each -> " " + POLICY + " " + each.label())
                                    .orElse("");
                    client.settings
                            .access()
                            .audit("changed", client.caller(), change, problem.isEmpty() ? "applied" : "unknown");
                    if (problem.isPresent()) {
                        callback.accept(Errors.failure("TRYAGAIN the limit may not have been changed: " + problem.get()
                                + "; repeat the command"));
                    } else {
                        changeNotifications(callback);
                    }
                });
    }

    private void changeNotifications(Consumer<Reply> callback) {
        Consumer<Reply> finish = reply -> {
            if (reply.equals(Reply.OK)) {
                changeProcess();
            }
            callback.accept(reply);
        };
        eventFlags.ifPresentOrElse(
                flags -> new NotificationConfig(client.gateway, finish).set(flags), () -> finish.accept(Reply.OK));
    }

    private void changeProcess() {
        client.shared().parameters().change(ofProcess);
        client.settings.server().snapshots().ifPresent(snapshots -> savePoints.ifPresent(snapshots::changeSavePoints));
    }
}
