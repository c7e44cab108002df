package io.quorate.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that no name lookup can block an event loop. */
class NameLookupsTest {
    private static final Pattern JDK_LOOKUP = Pattern.compile("java\\.net\\.("
            + "Inet[46]?Address\\.get(ByName|AllByName|LocalHost|HostName|CanonicalHostName)\\("
            + "|InetSocketAddress\\.getHostName\\("
            + "|(InetSocketAddress|Socket)\\.<init>\\(java\\.lang\\.String"
            + "|URL\\.(equals|hashCode)\\()");

    /** The methods to which Vert.x could be given a host name. */
    private static final Pattern VERTX_LOOKUP = Pattern.compile("io\\.vertx\\.core\\.(net|http)\\."
            + "(Net|Http|WebSocket)(Client|ClientAgent|Server)\\.(connect|request|listen)\\(");

    @Test
    void onlyClassesWithThreadsOfTheirOwnLookUpNames() {
        assertThat(serverClassesThatCall(JDK_LOOKUP).map(JavaClass::getSimpleName))
                .as("use HostResolver; the others run on threads of Ratis, or before a node has started")
                .containsOnly("HostResolver", "GroupConnector", "GroupTransport", "Hosts", "Network");
    }

    @Test
    void vertxGetsItsAddressesFromTheResolver() {
        assertThat(serverClassesThatCall(VERTX_LOOKUP))
                .isNotEmpty()
                .allSatisfy(caller -> assertThat(caller.getAccessesFromSelf())
                        .as("%s must use HostResolver", caller.getName())
                        .anyMatch(access ->
                                access.getTargetOwner().getSimpleName().equals("HostResolver")));
    }

    private static Stream<JavaClass> serverClassesThatCall(Pattern target) {
        return ArchitectureTest.PRODUCT.stream()
                .filter(
                        each -> each.getPackageName()
                                .matches(
                                        "io\\.quorate\\.(platform|storage|resp|http|node\\.(access|config|metadata|peer|wiring))\\b.*"))
                .flatMap(each -> each.getAccessesFromSelf().stream())
                .filter(access ->
                        target.matcher(access.getTarget().getFullName()).lookingAt())
                .map(JavaAccess::getOriginOwner)
                .distinct();
    }
}
