package io.quorate.node.acl;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Declarations;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Security;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.AclUser;
import io.quorate.node.access.DeclaredUser;
import io.quorate.node.access.Secrets;
import io.quorate.node.access.UserEditor;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Line;
import io.quorate.platform.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Edits users with the parser and the context of a Redis configuration (ADR 149). */
public final class AclEditor implements UserEditor {
    private static final UserRules.Context USUAL =
            new UserRules.Context(false, false, Numbering.DEFAULT, UserRules.Context.REDIS_DATABASES, Map.of());

    /** For a node without a Redis configuration. */
    public static final UserEditor WITHOUT_FILE = new AclEditor(Optional.empty(), USUAL, List.of());

    /** The users of a Redis configuration. */
    public interface Source {
        /** The {@code aclfile}. */
        Optional<Path> file() throws InvalidSettingsException;

        /** Returns the lines of users and roles. It reads the file again at each call. */
        List<Line> lines() throws InvalidSettingsException;

        UserRules.Context context(List<Line> lines) throws InvalidSettingsException;

        List<DeclaredUser> users(List<Line> lines) throws InvalidSettingsException;

        /** Whether PASSWORD defines the user {@code default}. */
        boolean hasOwnPassword();
    }

    private final Optional<Source> source;
    private volatile UserRules.Context context;
    private volatile List<Line> lines;

    public AclEditor(Optional<Source> source, UserRules.Context context, List<Line> lines) {
        this.source = source;
        this.context = context;
        this.lines = lines;
    }

    @Override
    public AccessRules set(AccessRules rules, Numbering numbering, String name, List<String> words) {
        try {
            Line named = new Line("Error in ACL SETUSER", "user", List.of(name));
            UserRules.checkName(named);
            UserRules user = new UserRules(named, context.with(numbering));
            Optional<AclUser> before = AclUser.find(rules, numbering, name);
            if (before.isPresent()) {
                restore(user, before.get(), rules);
            }
            List<String> selectors = user.selectors();
            user.apply(words);
            boolean isStored = before.filter(known -> !known.grants().isEmpty() || !isDeclared(rules, name))
                            .isPresent()
                    && isStored(rules, name);
            boolean resets = words.stream().anyMatch("reset"::equalsIgnoreCase);
            if (isStored && !resets && user.selectors().equals(selectors)) {
                return Declarations.EMPTY.withUser(
                        name, user.user(before.orElseThrow().roles()));
            }
            if (isStored && !resets && !isDeclared(rules, name)) {
                throw named.error(
                        name + " has roles, which Redis's rules cannot extend. Change them with 'quorate role', or"
                                + " begin with the rule reset.");
            }
            return declare(name, user);
        } catch (InvalidSettingsException invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
    }

    /** Unless authentication is required, {@code default} stands for anonymous clients, and not for a stored user. */
    private static boolean isStored(AccessRules rules, String name) {
        return rules.users().containsKey(name)
                && (rules.security() == Security.REQUIRED || !name.equals(AclUser.DEFAULT));
    }

    private static boolean isDeclared(AccessRules rules, String name) {
        return rules.users().containsKey(name) && Declarations.isDeclared(rules, name);
    }

    private void restore(UserRules user, AclUser shown, AccessRules rules) throws InvalidSettingsException {
        String name = shown.name();
        if (isDeclared(rules, name) && shown.grants().isEmpty()) {
            // The cluster has nothing of a user that a configuration has disabled.
            user.apply(lineOf(name).map(AclEditor::rulesOf).orElse(List.of()));
            user.apply(List.of("off"));
            return;
        }
        if (!shown.selectors().isEmpty()) {
            user.apply(List.of(shown.selectors().getFirst().split(" ")));
            user.apply(shown.selectors().stream()
                    .skip(1)
                    .map(each -> "(" + each + ")")
                    .toList());
        } else {
            String all = IntStream.range(0, context.databases())
                    .filter(number -> !shown.numbering().database(number).isSharded())
                    .mapToObj(Integer::toString)
                    .collect(Collectors.joining(",", "db=", ""));
            user.apply(shown.rules().stream().filter(rule -> !rule.equals(all)).toList());
        }
        user.adopt(
                isStored(rules, name)
                        ? Objects.requireNonNull(rules.users().get(name))
                        : User.of(true, List.of(User.ANY_PASSWORD), List.of()));
    }

    private Optional<Line> lineOf(String name) {
        return lines.stream()
                .filter(line ->
                        line.name().equals("user") && line.values().getFirst().equals(name))
                .findFirst();
    }

    private static List<String> rulesOf(Line line) {
        return line.values().subList(1, line.values().size());
    }

    private static AccessRules declare(String name, UserRules user) throws InvalidSettingsException {
        List<Grant> selectors = user.selectors().stream()
                .map(each -> new Grant(Grant.Kind.ACL, each))
                .toList();
        List<Grant> grants = Stream.concat(selectors.stream(), user.grants(selectors.size()).stream())
                .toList();
        if (grants.size() > AccessRules.MAX_LIST_LENGTH || grants.stream().anyMatch(Grant::exceedsLimit)) {
            throw new InvalidSettingsException(
                    "Error in ACL SETUSER: the user has too many rules. Use categories and prefixes.");
        }
        String role = Declarations.roleOf(name);
        return Declarations.EMPTY.withRole(role, grants).withUser(name, user.user(List.of(role)));
    }

    @Override
    public Optional<List<DeclaredUser>> load() {
        try {
            if (file().isEmpty()) {
                return Optional.empty();
            }
            Source from = source.orElseThrow();
            List<Line> read = from.lines();
            List<DeclaredUser> users = from.users(read);
            context = from.context(read);
            lines = read;
            return Optional.of(users);
        } catch (InvalidSettingsException invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
    }

    private Optional<Path> file() throws InvalidSettingsException {
        return source.isPresent() ? source.get().file() : Optional.empty();
    }

    @Override
    public synchronized Optional<List<DeclaredUser>> save(AccessRules rules, Numbering numbering) {
        try {
            Optional<Path> file = file();
            if (file.isPresent()) {
                List<String> texts = new ArrayList<>();
                lines.stream()
                        .filter(line -> line.name().equals("role"))
                        .forEach(role -> texts.add(text("role", role.values())));
                for (String name : rules.users().keySet()) {
                    if (isStored(rules, name) && isDeclared(rules, name)) {
                        saved(AclUser.of(rules, numbering, name), rules).ifPresent(texts::add);
                    }
                }
                DurableFiles.replacePrivately(file.get().toRealPath(), Bytes.utf8(String.join("", texts)));
            }
        } catch (InvalidSettingsException invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        } catch (IOException failure) {
            throw new IllegalArgumentException("The aclfile could not be written (" + failure + ").", failure);
        }
        return load();
    }

    private static String text(String kind, List<String> words) {
        return kind + " " + String.join(" ", words) + "\n";
    }

    /** The user {@code default} is left out while another directive defines its password. */
    private Optional<String> saved(AclUser shown, AccessRules rules) throws InvalidSettingsException {
        String name = shown.name();
        Source from = source.orElseThrow();
        Line named = new Line("Error in ACL SAVE", "user", List.of(name));
        UserRules user = new UserRules(named, context.with(shown.numbering()));
        restore(user, shown, rules);
        User stored = user.user(List.of());
        if (name.equals(AclUser.DEFAULT) && from.hasOwnPassword()) {
            return Optional.empty();
        }
        List<String> words = new ArrayList<>(List.of(name, stored.disabled() ? "off" : "on"));
        for (String hash : stored.hashes()) {
            words.add(
                    hash.equals(User.ANY_PASSWORD) || hash.startsWith(User.DIGEST)
                            ? hash
                            : User.DIGEST + digestOf(hash, named));
        }
        List<String> selectors = user.selectors().stream()
                .map(each -> each.replaceFirst("\\balldbs ", "").replaceFirst("\\bdb= ", "resetdbs "))
                .toList();
        words.add(selectors.getFirst());
        selectors.stream().skip(1).forEach(each -> words.add("(" + each + ")"));
        return Optional.of(text("user", words));
    }

    /** The cluster has a password of a configuration only as a slow hash, so the digest must come from that configuration. */
    private String digestOf(String hash, Line named) throws InvalidSettingsException {
        String name = named.values().getFirst();
        Source from = source.orElseThrow();
        return from.users(lines).stream()
                .filter(user -> user.name().equals(name))
                .flatMap(user -> user.digests().stream())
                .filter(digest -> Secrets.hasDigest(hash, digest))
                .findFirst()
                .orElseThrow(() -> named.error(
                        name + " has a password that neither ACL SETUSER nor this node's configuration has set, so"
                                + " it cannot be written. Set it with resetpass and >PASSWORD."));
    }
}
