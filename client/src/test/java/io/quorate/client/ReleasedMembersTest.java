package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Binary compatibility: a program compiled against the first release runs with every later one, unless the changelog says otherwise. */
class ReleasedMembersTest {
    private static final String FIRST_RELEASE = "first-release-members.txt";

    private static List<String> released() throws IOException {
        try (InputStream members = ReleasedMembersTest.class.getResourceAsStream(FIRST_RELEASE)) {
            return new String(Objects.requireNonNull(members).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }

    private static Stream<String> present(String type) {
        try {
            return PublicMembers.of(Class.forName(type)).stream();
        } catch (ClassNotFoundException gone) {
            return Stream.empty();
        }
    }

    @Test
    void everyMemberOfTheFirstReleaseStillExists() throws IOException {
        List<String> released = released();
        Set<String> present = released.stream()
                .map(member -> member.split(" ", 2)[0])
                .distinct()
                .flatMap(ReleasedMembersTest::present)
                .collect(Collectors.toSet());

        assertThat(released).hasSizeGreaterThan(500);
        assertThat(released.stream().filter(member -> !present.contains(member)))
                .as("members that compiled programs may use and that are gone")
                .isEmpty();
    }
}
