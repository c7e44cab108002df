package io.quorate.node.member;

import io.quorate.platform.tls.ClusterSecret;
import java.io.IOException;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Finds out whether another node refuses this one for its secret or certificate, to tell the operator in clear words. */
final class SecretCheck {
    private static final String GET_SECRET = "Set SECRET to what 'quorate secret --data-dir DIR' prints on that node";
    private static final int UNAUTHENTICATED = 401;
    private static final int NOT_FOUND = 404;

    private SecretCheck() {}

    /**
     * Returns what is wrong and what to do; empty if the two nodes accept each other.
     *
     * @throws IOException if the other node gives no answer
     */
    static Optional<String> problem(NodeClient client, String other) throws IOException {
        try {
            // A node may send heartbeats, and an empty one changes nothing.
            NodeClient.Response response = client.send("POST", other, "/heartbeat", "{}");
            if (response.status() == NOT_FOUND) {
                throw new IOException("this is not a node's first port");
            }
            boolean needsTls = response.status() == UNAUTHENTICATED
                    || response.detail().contains("TLS")
                    || response.detail().contains("access rules");
            return !client.usesTls() && needsTls
                    ? Optional.of("The node at " + other + " is secured, but this node has no secret. " + GET_SECRET
                            + ", or TLS_DIR if the cluster uses certificates.")
                    : Optional.empty();
        } catch (SSLException failed) {
            return Optional.of(explain(other, failed));
        }
    }

    private static String explain(String other, SSLException failed) throws IOException {
        String reason = String.valueOf(failed.getMessage());
        if (reason.equals(ClusterSecret.MISMATCH)) {
            return "The node at " + other + " has a different secret. " + GET_SECRET + ".";
        }
        if (reason.contains("certificate")) {
            return "The node at " + other + " and this one do not accept each other: " + reason + ".";
        }
        if (NodeClient.PLAINTEXT.get(other, "/health").json().path("certified").asBoolean(true)) {
            throw failed;
        }
        return "The node at " + other + " has no secret, but this node is secured. Restart the nodes of that cluster"
                + " with the same SECRET, or start this one with an empty data directory and no secret.";
    }
}
