package io.quorate.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubjectTest {
    private static final Duration DAY = Duration.ofDays(1);

    @ParameterizedTest
    @ValueSource(strings = {"w1", "w1,OU=controller", "a + b = \"c\"", " ", "é#\\"})
    void theSubjectRoundTripsThroughACertificate(String name) throws Exception {
        Subject subject = new Subject(Subject.Kind.WORKER, name);
        assertThat(Subject.of(CertificateAuthority.create("Test", DAY)
                        .issue(subject, List.of(), DAY)
                        .certificate()))
                .contains(subject);
    }

    @Test
    void otherNameAttributesAreIgnored() {
        assertThat(Subject.named("CN=alice,OU=user,O=Example,C=DE")).contains(new Subject(Subject.Kind.USER, "alice"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CN=w1",
                "OU=worker",
                "CN=w1,OU=Worker",
                "CN=w1,OU=workers",
                "CN=w1,CN=w2,OU=worker",
                "CN=w1,OU=worker,OU=controller",
                "CN=w1+OU=worker",
                "CN=,OU=worker"
            })
    void anIncompleteOrAmbiguousNameHasNoSubject(String name) {
        assertThat(Subject.named(name)).isEmpty();
    }
}
