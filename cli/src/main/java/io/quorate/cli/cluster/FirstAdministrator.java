package io.quorate.cli.cluster;

import io.quorate.api.Problem;
import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.client.AnswerRefusedException;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.Http;
import io.quorate.client.http.Authority;
import io.quorate.client.http.Trust;
import io.quorate.server.access.Secrets;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Has a secure cluster ask everybody to sign in, once there is somebody who can. */
final class FirstAdministrator {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int PASSWORD_CHARS = 20;
    private static final int TOKEN_DAYS = 3_650;

    private final ClusterPlan plan;
    private final SecureFolder folder;
    private volatile @Nullable String password;
    private boolean isRequired;

    FirstAdministrator(ClusterPlan plan, SecureFolder folder) {
        this.plan = plan;
        this.folder = folder;
    }

    /** The password, if this start has made one; it is kept nowhere else. */
    Optional<String> password() {
        return Optional.ofNullable(password);
    }

    /**
     * Makes the administrator and shuts the cluster, if that is not done. Whatever ends this early, it can be done again.
     *
     * @return what keeps it from that; empty if nothing does
     */
    List<String> missing() {
        if (!plan.secure() || folder.isShut()) {
            return List.of();
        }
        try (ClusterClient cluster = new ClusterClient(plan.controllerAddresses(), LIMIT, folder.trust())) {
            if (password == null) {
                password = make(cluster);
            }
            if (!isRequired) {
                cluster.post("/admin/settings", Map.of("security", "required"));
                isRequired = true;
            }
            List<String> open = openWorkers();
            if (!open.isEmpty()) {
                return List.of("authentication is not required yet on " + String.join(", ", open));
            }
            folder.keepShut();
            return List.of();
        } catch (AnswerRefusedException | CommandRefusedException | IOException notYet) {
            return List.of("nobody has to sign in yet (" + notYet.getMessage() + ")");
        }
    }

    /** The workers that have not received the setting yet, which comes with the answer to a heartbeat. */
    private List<String> openWorkers() {
        Trust anonymous = Trust.of(Optional.of(Authority.trusted(folder.authority())), Optional.empty(), List.of());
        try (Http http = new Http(anonymous)) {
            return plan.parts().stream()
                    .filter(PartPlan::isWorker)
                    .filter(worker ->
                            !(http.get(plan.http(worker), "/keys?limit=1", LIMIT) instanceof Http.Reply.Answered answer
                                    && answer.status() == Problem.UNAUTHENTICATED.httpStatus()))
                    .map(PartPlan::id)
                    .toList();
        }
    }

    /** Keeps a token in the folder; answers the password. */
    private String make(ClusterClient cluster) throws AnswerRefusedException, IOException {
        String made = Secrets.newToken().substring(0, PASSWORD_CHARS);
        cluster.change(
                "PUT",
                "/admin/users/" + SecureFolder.ADMINISTRATOR,
                Map.of("password", made, "roles", List.of("admin")));
        folder.keep(cluster.post("/admin/tokens", Map.of("user", SecureFolder.ADMINISTRATOR, "days", TOKEN_DAYS))
                .path("token")
                .asString(""));
        return made;
    }
}
