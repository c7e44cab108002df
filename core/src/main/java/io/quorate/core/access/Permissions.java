package io.quorate.core.access;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.Grant.Kind;
import java.util.List;

/** All that somebody may do. */
public final class Permissions {
    /** Those of a cluster without security. */
    public static final Permissions ALL = new Permissions(AccessRules.ALL_GRANTS);

    public static final Permissions NONE = new Permissions(List.of());

    private final List<Bytes> canRead;
    private final List<Bytes> canWrite;
    private final boolean monitor;
    private final boolean admin;

    Permissions(List<Grant> grants) {
        this.canRead = prefixes(grants, Kind.READ);
        this.canWrite = prefixes(grants, Kind.WRITE);
        this.monitor = !prefixes(grants, Kind.MONITOR).isEmpty();
        this.admin = !prefixes(grants, Kind.ADMIN).isEmpty();
    }

    private static List<Bytes> prefixes(List<Grant> grants, Kind kind) {
        return grants.stream()
                .filter(grant -> grant.kind() == kind)
                .map(grant -> Bytes.utf8(grant.prefix()))
                .toList();
    }

    /** Whether there is anything that they allow. */
    public boolean allowsAnything() {
        return !canWrite.isEmpty() || !canRead.isEmpty() || monitor || admin;
    }

    /** Whether every key that begins with the prefix may be read; a whole key is a prefix, too. */
    public boolean canRead(Bytes prefix) {
        return canWrite(prefix) || matchesAny(prefix, canRead);
    }

    /** Whether every key that begins with the prefix may be changed. */
    public boolean canWrite(Bytes prefix) {
        return matchesAny(prefix, canWrite);
    }

    /** Whether everything in the request is allowed. */
    public boolean canWrite(WriteRequest request) {
        for (Command command : request.commands()) {
            boolean allowed = switch (command) {
                case Command.Get get -> canRead(get.key());
                case Command.Clear _ -> admin();
                default -> canWrite(command.key());
            };
            if (!allowed) {
                return false;
            }
        }
        return true;
    }

    public boolean monitor() {
        return monitor;
    }

    public boolean admin() {
        return admin;
    }

    private static boolean matchesAny(Bytes prefix, List<Bytes> granted) {
        for (Bytes each : granted) {
            if (prefix.startsWith(each)) {
                return true;
            }
        }
        return false;
    }
}
