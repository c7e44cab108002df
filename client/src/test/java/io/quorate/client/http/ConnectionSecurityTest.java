package io.quorate.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConnectionSecurityTest {
    private static final Optional<Credentials> SECRET = Optional.of(Credentials.of("alice", "secret"));

    private static ConnectionSecurity of(Optional<Credentials> credentials, String... addresses) {
        return ConnectionSecurity.of(
                Optional.empty(),
                credentials,
                Stream.of(addresses)
                        .map(Address::parse)
                        .flatMap(Optional::stream)
                        .toList());
    }

    private static String request(ConnectionSecurity trust) {
        return trust.request("http://w1:8001", "/kv/k").build().uri().toString();
    }

    @Test
    void credentialsForAnHttpsAddressAreNeverSentInPlaintext() {
        assertThat(request(of(SECRET, "HTTPS://c1:8000"))).isEqualTo("https://w1:8001/kv/k");
        assertThat(request(of(SECRET, "http://c1:8000", "https://c2:8000"))).isEqualTo("https://w1:8001/kv/k");
    }

    @Test
    void otherwiseTheAddressDeterminesTheScheme() {
        assertThat(request(of(SECRET, "http://c1:8000"))).isEqualTo("http://w1:8001/kv/k");
        assertThat(request(of(Optional.empty(), "https://c1:8000"))).isEqualTo("http://w1:8001/kv/k");
    }

    @Test
    void toStringDoesNotRevealTheSecret() {
        ConnectionSecurity trust = of(SECRET, "http://c1:8000");

        assertThat(List.of(trust, trust.request("http://w1:8001", "/kv/k").build()))
                .allSatisfy(each -> assertThat(each.toString()).doesNotContain("secret", "Basic"));
    }
}
