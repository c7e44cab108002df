package io.quorate.node.redisconf;

import io.quorate.api.Bytes;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Line;
import io.quorate.platform.files.Resources;
import io.quorate.platform.text.Printable;
import io.quorate.transfer.load.RedisFiles;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A configuration of Redis in which every directive is known, and none is {@link Refusal refused}. The last line wins. */
public final class RedisConf {
    /** The directives of Redis 6.2 to 8.12 and Valkey 7.2 to 9.2 that have no meaning here, except those of {@link #TUNING}. */
    static final Set<String> IGNORED =
            Resources.text(RedisConf.class, "ignored.txt").lines().collect(Collectors.toUnmodifiableSet());

    /**
     * The families of directives that tune a module, or a part of Redis that does not exist here. Every release adds to them,
     * and none restricts access.
     */
    static final Pattern TUNING =
            Pattern.compile("(active-defrag|array|cluster|commandlog|forkless|hash|hotkeys|io-threads"
                    + "|latency|lazyfree|list|priority|rdma|repl|set|slowlog|stream|zset|bf|cf|search|ts|vset)-[-\\w]+"
                    + "|(bf|json|ldap|lua|redisgears_2|search)\\.[-.\\w]+");

    private static final Set<String> APPLIED =
            Stream.of(Directive.values()).map(Directive::text).collect(Collectors.toUnmodifiableSet());

    /** The directives that take several values, which may also be given in one pair of quotes. */
    private static final Set<String> LISTS = Set.of(
            "bind",
            "save",
            "client-output-buffer-limit",
            "cluster-slot-stats-enabled",
            "io-threads-client-types",
            "priority-subnets",
            "latency-tracking-info-percentiles",
            "oom-score-adj-values",
            "rdma-bind",
            "shutdown-on-sigint",
            "shutdown-on-sigterm");

    /** The classes of keyspace notifications of Redis 8 that Quorate does not send. */
    private static final String MISSING_EVENTS = "[abcorISTV]";

    private static final int MAX_PORT = 65_535;

    private final Map<String, Line> last = new HashMap<>();
    private final Map<Refusal, Line> refusable = new HashMap<>();

    /** The lines of users and roles. */
    final List<Line> users = new ArrayList<>();

    final List<Line> renames = new ArrayList<>();
    private final Set<String> ignored = new LinkedHashSet<>();
    private final Path workingDirectory;
    private final List<Bytes> standardInput;
    private boolean defersSyncs;
    private Optional<String> savePoints = Optional.empty();

    private RedisConf(Path workingDirectory, List<Bytes> standardInput) {
        this.standardInput = standardInput;
        this.workingDirectory = workingDirectory;
    }

    /**
     * Reads the configuration that the arguments of {@code redis-server} describe.
     *
     * @param input read only if an argument is {@code -}
     */
    public static RedisConf read(
            List<String> arguments, Map<String, String> environment, InputStream input, Path workingDirectory)
            throws InvalidSettingsException {
        List<InvalidSettingsException> refused = new ArrayList<>();
        RedisConf config = read(arguments, environment, input, workingDirectory, refused::add);
        if (!refused.isEmpty()) {
            throw refused.getFirst();
        }
        return config;
    }

    /** Like the other, but leaves out the lines that are refused, and reports each. */
    static RedisConf read(
            List<String> arguments,
            Map<String, String> environment,
            InputStream input,
            Path workingDirectory,
            Consumer<InvalidSettingsException> refused)
            throws InvalidSettingsException {
        ConfigReader reader = ConfigReader.read(arguments, environment, input, workingDirectory);
        RedisConf config = new RedisConf(workingDirectory, reader.standardInput());
        for (Line line : reader.lines) {
            try {
                config.add(line);
            } catch (InvalidSettingsException invalid) {
                refused.accept(invalid);
            }
        }
        for (Refusal refusal : Refusal.values()) {
            Line line = config.refusable.get(refusal);
            try {
                if (line != null && (!refusal.concernsTls() || config.port(Directive.TLS_PORT, 0) > 0)) {
                    refusal.check(line);
                }
            } catch (InvalidSettingsException invalid) {
                refused.accept(invalid);
            }
        }
        Optional<Line> dir = config.line(Directive.DIR);
        if (dir.isPresent() && !Files.isDirectory(config.directory())) {
            refused.accept(dir.get().error("is " + config.directory() + ", which is not a directory. Create it."));
        }
        return config;
    }

    private void add(Line given) throws InvalidSettingsException {
        String name = given.name();
        Optional<Refusal> refusal = Stream.of(Refusal.values())
                .filter(each -> each.names.contains(name))
                .findFirst();
        if (refusal.equals(Optional.of(Refusal.LOADMODULE))) {
            // Every line counts, not only the last.
            Refusal.LOADMODULE.check(new Line(
                    given.origin(), name, given.values().stream().limit(1).toList()));
            addModuleArgument(given, "DEFAULT_DIALECT", Directive.SEARCH_DEFAULT_DIALECT);
            addModuleArgument(given, "DEFAULT_SCORER", Directive.SEARCH_DEFAULT_SCORER);
            if (!given.values().getFirst().matches("(?i).*(json|search|lua)[^/]*")) {
                ignored.add(name + " " + Printable.of(given.values().getFirst()));
            }
        } else if (refusal.isPresent()) {
            refusable.put(refusal.get(), given);
        } else if (name.equals(Directive.USER.text()) || name.equals(Directive.ROLE.text())) {
            users.add(given);
        } else if (name.equals(Directive.RENAME_COMMAND.text())) {
            renames.add(given);
        } else if (name.equals(Directive.SAVE.text())) {
            String points = String.join(" ", checked(given).values());
            savePoints = Optional.of(points.isEmpty() ? "" : (savePoints.orElse("") + " " + points).strip());
        } else if (name.equals(Directive.NOTIFY_KEYSPACE_EVENTS.text())) {
            String flags = given.value().replaceAll(MISSING_EVENTS, "");
            if (!flags.equals(given.value())) {
                ignored.add("the flags " + MISSING_EVENTS + " of " + name);
            }
            last.put(name, new Line(given.origin(), name, List.of(flags)));
        } else if (APPLIED.contains(name) || OwnSettings.byName().containsKey(name)) {
            last.put(name, checked(given));
        } else if (IGNORED.contains(name) || TUNING.matcher(name).matches()) {
            checked(given);
            ignored.add(name);
            defersSyncs = name.equals("appendfsync") ? !given.value().equalsIgnoreCase("always") : defersSyncs;
        } else {
            throw given.error("is not a directive of Redis, Valkey or Quorate. Correct or remove it. See 'quorate"
                    + " redis-server --help'.");
        }
    }

    private void addModuleArgument(Line module, String name, Directive directive) throws InvalidSettingsException {
        for (int at = 1; at + 1 < module.values().size(); at++) {
            if (module.values().get(at).equalsIgnoreCase(name)) {
                add(new Line(
                        module.origin(),
                        directive.text(),
                        List.of(module.values().get(at + 1))));
            }
        }
    }

    /** Counts the values even of an ignored directive, which could otherwise swallow a following --requirepass. */
    private static Line checked(Line line) throws InvalidSettingsException {
        if (!LISTS.contains(line.name())) {
            line.value();
            return line;
        }
        List<String> values =
                line.values().size() == 1 ? ConfigReader.split(line.origin(), Bytes.utf8(line.value())) : line.values();
        if (line.name().equals("save")) {
            if (!String.join(" ", values).matches("|\\d{1,18} \\d{1,18}( \\d{1,18} \\d{1,18}){0,99}")) {
                throw line.error("needs pairs of seconds and changes, or \"\".");
            }
        } else if (line.values().isEmpty() || values.stream().anyMatch(value -> value.startsWith("--"))) {
            throw line.error("needs a value.");
        }
        return new Line(line.origin(), line.name(), values);
    }

    /** The names of the given directives that have no meaning here, in their order. */
    public List<String> ignored() {
        return List.copyOf(ignored);
    }

    /** Whether {@code appendfsync} asks for replies that do not wait for the disk, and no durability is chosen. */
    boolean suggestsRelaxed() {
        return defersSyncs && line("durability").isEmpty();
    }

    /** The lines that were read from standard input. */
    public List<Bytes> standardInput() {
        return standardInput;
    }

    Optional<Line> line(Directive directive) {
        return line(directive.text());
    }

    Optional<Line> line(String name) {
        return Optional.ofNullable(last.get(name));
    }

    /** Returns the directive unless its value is empty, which turns it off. */
    Optional<Line> nonEmpty(Directive directive) {
        return line(directive).filter(line -> !line.values().equals(List.of("")));
    }

    /** The lines of {@code save} add up, and an empty one removes those before it. */
    String savePoints() {
        return savePoints.orElse("3600 1 300 100 60 10000");
    }

    /** Redis's working directory. */
    public Path directory() {
        return Path.of(text(Directive.DIR, workingDirectory.toString()));
    }

    /** The files that Redis would load. */
    public RedisFiles files() throws InvalidSettingsException {
        RedisFiles usual = RedisFiles.in(directory());
        return new RedisFiles(
                directory(),
                fileName(Directive.DBFILENAME, usual.dbFilename()),
                Optional.of(isYes(Directive.APPENDONLY, false)),
                fileName(Directive.APPENDFILENAME, usual.appendFilename()),
                fileName(Directive.APPENDDIRNAME, usual.appendDirname()),
                isYes(Directive.AOF_LOAD_TRUNCATED, true));
    }

    private String fileName(Directive directive, String fallback) throws InvalidSettingsException {
        String name = text(directive, fallback);
        if (!name.matches("[^/\\\\\\x00]*")) {
            throw line(directive).orElseThrow().error("must be a name in dir, not a path.");
        }
        return name;
    }

    String text(Directive directive, String fallback) {
        return line(directive).map(line -> line.values().getFirst()).orElse(fallback);
    }

    boolean isYes(Directive directive, boolean fallback) throws InvalidSettingsException {
        Optional<Line> line = line(directive);
        return line.isPresent() ? line.get().isYes() : fallback;
    }

    /** @param words the valid values, the default first */
    String choice(Directive directive, String... words) throws InvalidSettingsException {
        Optional<Line> line = line(directive);
        return line.isPresent() ? line.get().choice(words) : words[0];
    }

    int number(Directive directive, int fallback, int min, int max) throws InvalidSettingsException {
        Optional<Line> line = line(directive);
        return line.isPresent() ? line.get().number(min, max) : fallback;
    }

    /** Returns 0 for a port that is off. */
    int port(Directive directive, int fallback) throws InvalidSettingsException {
        return number(directive, fallback, 0, MAX_PORT);
    }

    Optional<Path> path(Directive directive) throws InvalidSettingsException {
        Optional<Line> line = nonEmpty(directive);
        return line.isPresent() ? Optional.of(line.get().path(directory())) : Optional.empty();
    }
}
