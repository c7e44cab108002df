package io.quorate.node.cluster;

import io.quorate.api.Bytes;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.http.Credentials;
import io.quorate.core.access.AccessRules;
import io.quorate.node.config.SettingLines;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.TextDecoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** A credentials file, which holds either a user and a password, or a token. Secrets never appear in messages. */
public final class CredentialsFile {
    private static final String USER = "user";
    private static final String PASSWORD = "password";
    private static final String PASSWORD_FILE = "password-file";
    private static final String TOKEN = "token";
    private static final Set<Set<String>> VALID_KEY_SETS = Set.of(Set.of(USER, PASSWORD), Set.of(TOKEN));
    private static final String EXPECTED_FORMAT =
            "the lines user=… and password=… or password-file=…, or the line token=…";
    private static final int MAX_BYTES = 1 << 16;
    private static final Set<PosixFilePermission> GROUP_OR_OTHER_ACCESS = EnumSet.of(
            PosixFilePermission.GROUP_READ,
            PosixFilePermission.GROUP_WRITE,
            PosixFilePermission.OTHERS_READ,
            PosixFilePermission.OTHERS_WRITE);

    private final String user;
    private final String secret;

    private CredentialsFile(String user, String secret) {
        this.user = user;
        this.secret = secret;
    }

    /** The credentials that a file with this password for the user {@code default} would have. */
    public static CredentialsFile ofDefaultUser(String password) {
        return new CredentialsFile(AccessRules.DEFAULT_USER, password);
    }

    /** Reads the file. It must not be accessible to other users, and must contain nothing but credentials. */
    public static CredentialsFile read(Path file) throws CommandFailedException {
        try {
            if (file.getFileSystem().supportedFileAttributeViews().contains("posix")
                    && !Collections.disjoint(Files.getPosixFilePermissions(file), GROUP_OR_OTHER_ACCESS)) {
                throw invalid(file, "is accessible to other users. Run 'chmod 600 " + file + "'.");
            }
            if (Files.size(file) > MAX_BYTES) {
                throw invalid(file, "is too large. It must contain " + EXPECTED_FORMAT + ".");
            }
            return parse(file, TextDecoding.decode(Bytes.wrap(Files.readAllBytes(file))));
        } catch (CharacterCodingException malformed) {
            throw invalid(file, "is not valid UTF-8 or UTF-16. Save it as UTF-8.");
        } catch (IOException e) {
            throw invalid(
                    file,
                    "cannot be read (" + e.getClass().getSimpleName() + "). Specify a file with " + EXPECTED_FORMAT
                            + ".");
        }
    }

    /** Errors never quote a line, because it may contain the secret. */
    private static CredentialsFile parse(Path file, String text) throws CommandFailedException {
        Map<String, String> values = new TreeMap<>();
        try {
            for (SettingLines.Line line : SettingLines.read(text)) {
                if (!Set.of(USER, PASSWORD, PASSWORD_FILE, TOKEN).contains(line.name())) {
                    throw invalid(
                            file,
                            "has an unknown setting on line " + line.number() + ". It must contain " + EXPECTED_FORMAT
                                    + ".");
                }
                // A token that was pasted from another file may include that file's byte-order mark.
                values.put(line.name(), line.name().equals(TOKEN) ? line.value().replace("\uFEFF", "") : line.value());
            }
        } catch (SettingLines.AmbiguousLineException ambiguous) {
            throw invalid(file, "cannot be read: " + ambiguous.getMessage() + ".");
        }
        if (values.containsKey(PASSWORD_FILE) && !values.containsKey(PASSWORD)) {
            values.put(PASSWORD, password(file, Objects.requireNonNull(values.remove(PASSWORD_FILE))));
        }
        if (!VALID_KEY_SETS.contains(values.keySet()) || values.containsValue("")) {
            throw invalid(file, "must contain " + EXPECTED_FORMAT + ".");
        }
        String secret = values.getOrDefault(values.containsKey(TOKEN) ? TOKEN : PASSWORD, "");
        return new CredentialsFile(values.getOrDefault(USER, ""), secret);
    }

    /** A file of its own holds any password without quoting. It may be a mounted secret, so its mode is not checked. */
    private static String password(Path file, String name) throws CommandFailedException {
        try (InputStream in = Files.newInputStream(file.resolveSibling(name))) {
            return TextDecoding.decode(Bytes.wrap(in.readNBytes(MAX_BYTES))).replaceFirst("[\\r\\n]+\\z", "");
        } catch (IOException | InvalidPathException e) {
            throw invalid(
                    file,
                    "names a password-file that cannot be read (" + e.getClass().getSimpleName()
                            + "). Check its path, its permissions, and that it is UTF-8.");
        }
    }

    private static CommandFailedException invalid(Path file, String reason) {
        return CommandFailedException.usage("The credentials file " + file + " " + reason);
    }

    /** Returns the credentials for {@link Http}. */
    public Credentials credentials() {
        return user.isEmpty() ? Credentials.token(secret) : Credentials.of(user, secret);
    }

    /** Configures the Java client with these credentials. */
    public void addTo(QuorateClientBuilder client) {
        if (user.isEmpty()) {
            client.token(secret);
        } else {
            client.credentials(user, secret);
        }
    }

    /** Empty if the file has a token. */
    public String user() {
        return user;
    }

    /** The password or the token. */
    public String secret() {
        return secret;
    }
}
