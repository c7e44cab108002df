package io.quorate.node.config;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The parsed value of {@code CONTROLLERS}. */
public record ControllerGroup(List<Member> members) {
    static final String ID = "([A-Za-z0-9][A-Za-z0-9._-]{0,63})";
    static final String HOST = "(\\[[0-9a-fA-F:.]+]|[^\\[\\]:/@,\\s]+)";
    static final Pattern MEMBER = Pattern.compile(ID + "@" + HOST + ":(\\d+):(\\d+)");

    public ControllerGroup {
        members = List.copyOf(members);
    }

    /**
     * One controller.
     *
     * @param host the name or address at which all other nodes reach it; an IPv6 address is in brackets
     * @param httpPort the port for clients and heartbeats
     * @param peerPort the port for the other controllers
     */
    public record Member(String id, String host, int httpPort, int peerPort) {
        public String http() {
            return "http://" + host + ":" + httpPort;
        }

        /** Formats the member as an entry of {@code CONTROLLERS}. */
        public String format() {
            return id + "@" + host + ":" + httpPort + ":" + peerPort;
        }
    }

    /** Parses a value that {@link Setting#CONTROLLERS} accepts. */
    static ControllerGroup parse(String text) {
        return new ControllerGroup(
                SettingType.split(text).stream().map(ControllerGroup::read).toList());
    }

    private static Member read(String text) {
        Matcher matcher = MEMBER.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("invalid controller: " + text);
        }
        return new Member(
                matcher.group(1),
                matcher.group(2),
                Integer.parseInt(matcher.group(3)),
                Integer.parseInt(matcher.group(4)));
    }

    public Optional<Member> member(String id) {
        return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }

    /** Formats the group as the value of {@code CONTROLLERS}. */
    public String format() {
        return members.stream().map(Member::format).collect(Collectors.joining(","));
    }

    /** Returns the configured group; empty if {@code CONTROLLERS} is not set. */
    public static Optional<ControllerGroup> of(Settings settings) {
        return settings.given(Setting.CONTROLLERS).map(ControllerGroup::parse);
    }
}
