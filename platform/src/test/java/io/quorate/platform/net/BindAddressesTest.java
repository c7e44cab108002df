package io.quorate.platform.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BindAddressesTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
        127.0.0.1 -::1, 2, 2, 127.0.0.1 ::1
        * -::*,         2, 1, 127.0.0.1 192.0.2.1 ::1 2001:db8::1
        0.0.0.0,        1, 1, 127.0.0.1 192.0.2.1
        ::*,            1, 1, ::1 2001:db8::1
        * 127.0.0.1 ::1, 2, 2, 127.0.0.1 192.0.2.1 ::1
        127.0.0.1 ::,   2, 1, 127.0.0.1 ::1 2001:db8::1
        """)
    void aWildcardTakesOneSocketAndCoversOnlyItsFamily(String bind, int sockets, int withoutEpoll, String covered) {
        BindAddresses addresses = new BindAddresses(Stream.of(bind.split(" "))
                .map(entry -> new BindAddresses.Entry(InetAddress.ofLiteral(BindAddresses.host(entry)), false))
                .toList());

        assertThat(addresses.sockets(true)).hasSize(sockets);
        assertThat(addresses.sockets(false)).hasSize(withoutEpoll);
        assertThat(Stream.of("127.0.0.1", "192.0.2.1", "::1", "2001:db8::1")
                        .filter(ip -> addresses.covers(InetAddress.ofLiteral(ip))))
                .containsExactly(covered.split(" "));
    }
}
