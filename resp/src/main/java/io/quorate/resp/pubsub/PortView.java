package io.quorate.resp.pubsub;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.log.Publication;
import io.quorate.resp.discovery.Discovery;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.discovery.Topology;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shows notifications, subscribers and connections as the clients of one port expect them. A logged notification has the
 * code of its database in place of the number. A cluster client combines the replies of all masters, so exactly one master reports each item.
 */
public record PortView(Discovery discovery, ServerMode mode) {
    private static final Bytes PREFIX = Bytes.utf8("__key");
    private static final Pattern CHANNEL = Pattern.compile("__key(space|event)@(0|[1-9]\\d{0,2})__:");

    /** Returns the workers whose connections this port reports. */
    public Predicate<String> workers() {
        if (mode != ServerMode.CLUSTER) {
            return _ -> true;
        }
        Topology topology = discovery.topology(mode);
        return worker -> topology.reporterOf(worker).filter(discovery::isSelf).isPresent();
    }

    /** Returns the workers whose subscribers it reports. Those of a shard channel all count at the master of its slot. */
    Predicate<String> workers(Topic.Kind kind) {
        return kind == Topic.Kind.SHARD_CHANNEL ? _ -> true : workers();
    }

    boolean reports(Topic.Kind kind, Bytes name) {
        return mode != ServerMode.CLUSTER
                || kind != Topic.Kind.SHARD_CHANNEL
                || discovery.hasSlot(Partitioning.slot(name));
    }

    /** Whether the message may be a notification. */
    static boolean concerns(Publication publication) {
        return !publication.isShard()
                && !publication.isFragment()
                && publication.channel().startsWith(PREFIX);
    }

    Optional<Publication> of(Publication publication) {
        Bytes channel = publication.channel();
        Matcher parts = CHANNEL.matcher(new String(channel.toArray(), StandardCharsets.ISO_8859_1));
        if (!parts.lookingAt() || !Numbering.isValid(Integer.parseInt(parts.group(2)))) {
            return Optional.of(publication);
        }
        Database database = new Database(Integer.parseInt(parts.group(2)));
        if (mode == ServerMode.CLUSTER) {
            Bytes key = parts.group(1).equals("space")
                    ? channel.slice(parts.end(), channel.length())
                    : publication.message();
            return Optional.of(publication)
                    .filter(_ -> database.isSharded() && discovery.hasSlot(Partitioning.slot(key)));
        }
        String renamed = parts.replaceFirst(
                "__key$1@" + discovery.settings.numbering().get().number(database) + "__:");
        return Optional.of(new Publication(
                Bytes.wrap(renamed.getBytes(StandardCharsets.ISO_8859_1)),
                publication.message(),
                false,
                publication.after()));
    }
}
