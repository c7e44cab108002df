package io.quorate.node.config;

import io.quorate.core.cluster.Durability;
import io.quorate.node.metadata.ControllerPeer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The configuration of a controller. The numbers of a new cluster are empty unless they are given.
 *
 * @param group the 1, 3 or 5 initial controllers, including this one; empty for this one alone
 * @param joins whether an empty controller waits to be added to a group
 * @param awaitsAll whether it creates a cluster only if all of the group are empty too
 * @param expectedWorkers the number of workers that the initial placement waits for; 0 if unknown
 * @param durability empty in a node, which applies it as one of its {@link MemberConfig.Parameters}
 * @param leaderRegion empty for none
 */
public record ControllerConfig(
        List<ControllerPeer> group,
        boolean joins,
        boolean awaitsAll,
        int expectedWorkers,
        Optional<Integer> partitions,
        Optional<Integer> replicas,
        Optional<Integer> writeQuorum,
        Optional<Durability> durability,
        boolean wantsProfile,
        long heartbeatTimeoutMillis,
        long checkIntervalMillis,
        String leaderRegion,
        boolean detectsDegraded) {
    static final String ID = "([A-Za-z0-9][A-Za-z0-9._-]{0,63})";
    static final String HOST = "(\\[[0-9a-fA-F:.]+]|[^\\[\\]:/@,\\s]+)";

    /** An entry of CONTROLLERS. */
    static final Pattern MEMBER = Pattern.compile(ID + "@" + HOST + ":(\\d+):(\\d+)");

    static ControllerConfig of(Settings settings) throws InvalidSettingsException {
        String workers = settings.role() == Role.NODE ? "1" : settings.text(Setting.WORKERS);
        return new ControllerConfig(
                group(settings),
                settings.isTrue(Setting.JOIN),
                settings.lowerCase(Setting.JOIN).equals("auto"),
                workers.matches("\\d+")
                        ? Integer.parseInt(workers)
                        : SettingType.split(workers).size(),
                settings.givenNumber(Setting.PARTITIONS),
                settings.givenNumber(Setting.REPLICAS),
                settings.givenNumber(Setting.WRITE_QUORUM),
                settings.given(Setting.DURABILITY).flatMap(Durability::parse).filter(_ -> settings.role() != Role.NODE),
                settings.isTrue(Setting.REDIS_PROFILE),
                settings.millis(Setting.HEARTBEAT_TIMEOUT),
                settings.millis(Setting.CHECK_INTERVAL),
                settings.text(Setting.LEADER_REGION),
                settings.isTrue(Setting.DETECT_DEGRADED));
    }

    private static List<ControllerPeer> group(Settings settings) throws InvalidSettingsException {
        List<ControllerPeer> group = settings.list(Setting.CONTROLLERS).stream()
                .flatMap(entry -> MEMBER.matcher(entry).results())
                .map(entry -> new ControllerPeer(
                        entry.group(1),
                        "http://" + entry.group(2) + ":" + Integer.parseInt(entry.group(3)),
                        entry.group(2),
                        Integer.parseInt(entry.group(4))))
                .toList();
        Set<String> ids = group.stream().map(ControllerPeer::id).collect(Collectors.toSet());
        String id = settings.text(Setting.ID);
        if (!Set.of(0, 1, 3, 5).contains(group.size())) {
            throw new InvalidSettingsException(
                    "CONTROLLERS must list 1, 3 or 5 controllers, not " + group.size() + ".");
        }
        if (ids.size() < group.size()) {
            throw new InvalidSettingsException(
                    "CONTROLLERS contains a duplicate ID. Give each controller a unique ID.");
        }
        if (!group.isEmpty() && !ids.contains(id)) {
            throw new InvalidSettingsException(
                    id.isEmpty()
                            ? "CONTROLLERS is set, but ID is not. Set ID to this controller's entry."
                            : "ID is " + id
                                    + ", which is not in CONTROLLERS. Use one of the listed IDs, or add this one.");
        }
        return group;
    }
}
