package io.quorate.acceptance.browser;

import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.RequestOptions;
import io.quorate.acceptance.cluster.ClusterUnderTest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;

/**
 * Enables authentication on a cluster until closed. The users are {@code root}, and {@code ann}, who can read {@code
 * app/}.
 */
final class SecuredCluster implements AutoCloseable {
    static final String PASSWORD = "secret";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ClusterUnderTest cluster;
    private final Page adminPage;

    SecuredCluster(ClusterUnderTest cluster, PageBrowser browser) {
        this.cluster = cluster;
        this.adminPage = browser.blank();
        await("the cluster takes users").atMost(TIMEOUT).until(() -> user("root", "admin") == 200);
        send("PUT", "/admin/roles/app", "{\"grants\":[\"read:app/\"]}");
        user("ann", "app");
        security("optional");
    }

    /** Creates or replaces a user with this role. */
    int user(String name, String role) {
        return send("PUT", "/admin/users/" + name, "{\"password\":\"" + PASSWORD + "\",\"roles\":[\"" + role + "\"]}");
    }

    /** Sends a request as the administrator. */
    int send(String method, String path, String body) {
        String root = Base64.getEncoder().encodeToString(("root:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        return adminPage
                .request()
                .fetch(
                        cluster.address("c1") + path,
                        RequestOptions.create()
                                .setMethod(method)
                                .setHeader("Content-Type", "application/json")
                                .setHeader("Authorization", "Basic " + root)
                                .setData(body))
                .status();
    }

    private void security(String mode) {
        send("POST", "/admin/settings", "{\"security\":\"" + mode + "\"}");
    }

    @Override
    public void close() {
        security("off");
        adminPage.close();
    }
}
