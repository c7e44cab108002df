package io.quorate.node.cluster;

import io.quorate.api.Problem;
import io.quorate.client.http.CaCertificates;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.http.controller.AdminApi;
import io.quorate.node.access.Secrets;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.Http;
import io.quorate.transfer.admin.RequestFailedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the first administrator of a secure cluster, and then makes authentication mandatory. */
final class AdminBootstrap {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final int PASSWORD_CHARS = 20;

    private final ClusterPlan plan;
    private final SecurityFiles securityFiles;
    private volatile @Nullable String password;
    private boolean isRequired;

    AdminBootstrap(ClusterPlan plan, SecurityFiles securityFiles) {
        this.plan = plan;
        this.securityFiles = securityFiles;
    }

    /** Returns the password if it was generated during this run. It is not stored anywhere. */
    Optional<String> password() {
        return Optional.ofNullable(password);
    }

    /**
     * Performs the remaining steps. Safe to repeat after an interruption at any point.
     *
     * @return the unmet conditions; empty once the cluster is secured
     */
    List<String> advance() {
        if (!plan.secure() || securityFiles.isAuthenticationRequired()) {
            return List.of();
        }
        try (AdminClient cluster =
                new AdminClient(plan.controllerAddresses(), REQUEST_TIMEOUT, securityFiles.connectionSecurity())) {
            if (password == null) {
                password = createAdministrator(cluster);
            }
            if (!isRequired) {
                cluster.post(
                        "/admin/settings",
                        new AdminApi.SettingsUpdate(Optional.empty(), Optional.empty(), Optional.of("required")),
                        AdminApi.Settings.class);
                isRequired = true;
            }
            List<String> unsecured = unsecuredWorkers();
            if (!unsecured.isEmpty()) {
                return List.of("authentication is not required yet on " + String.join(", ", unsecured));
            }
            securityFiles.markAuthenticationRequired();
            return List.of();
        } catch (CommandFailedException | IOException notYet) {
            return List.of("authentication is not required yet (" + notYet.getMessage() + ")");
        }
    }

    /** Returns the workers that have not yet received the setting, which arrives in a heartbeat response. */
    private List<String> unsecuredWorkers() {
        ConnectionSecurity anonymous = ConnectionSecurity.of(
                Optional.of(CaCertificates.trusted(securityFiles.caCertificate())), Optional.empty(), List.of());
        try (Http http = new Http(anonymous)) {
            return plan.workerIds().stream()
                    .filter(worker -> !(http.get(plan.http(worker), "/keys?limit=1", REQUEST_TIMEOUT)
                                    instanceof Http.Reply.Response response
                            && response.status() == Problem.UNAUTHENTICATED.httpStatus()))
                    .toList();
        }
    }

    /** Creates the user, stores a token for it in the cluster directory, and returns the password. */
    private String createAdministrator(AdminClient cluster) throws RequestFailedException, IOException {
        String generated = Secrets.newToken().substring(0, PASSWORD_CHARS);
        String user = SecurityFiles.ADMINISTRATOR;
        cluster.put(
                "/admin/users", user, new AdminApi.UserUpdate(Optional.of(List.of("admin")), Optional.of(generated)));
        AdminApi.CreateToken request = new AdminApi.CreateToken(user, Optional.of(AdminApi.CreateToken.MAX_DAYS));
        securityFiles.saveToken(cluster.post("/admin/tokens", request, AdminApi.CreatedToken.class)
                .token());
        return generated;
    }
}
