package io.quorate.node.member;

import io.quorate.platform.net.HttpAddress;
import io.quorate.platform.tls.NodeTls;
import io.quorate.platform.tls.Subject;
import io.quorate.platform.tls.TlsConnector;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends single HTTP requests to other nodes as a node, which passes {@code Permission.NODE}: over mTLS if this node has a
 * secret or a certificate. It blocks and needs no event loop, so it works before the node has started. Thread-safe.
 */
final class NodeClient {
    static final NodeClient PLAINTEXT = new NodeClient(Optional.empty());

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    private static final Pattern RESPONSE = Pattern.compile("HTTP/1\\.1 (\\d{3}) .*?\r\n\r\n(.*)", Pattern.DOTALL);

    private final Optional<TlsConnector> connector;

    record Response(int status, JsonNode json) {
        /** The message of an error. */
        String detail() {
            return json.path("detail").asString("");
        }
    }

    NodeClient(Optional<NodeTls> tls) {
        this.connector = tls.map(own -> own.connector(peer -> peer.kind() != Subject.Kind.USER));
    }

    boolean usesTls() {
        return connector.isPresent();
    }

    Response get(String node, String path) throws IOException {
        return send("GET", node, path, "");
    }

    /** @param node its URL */
    Response send(String method, String node, String path, String json) throws IOException {
        HttpAddress address = HttpAddress.parse(node)
                .orElseThrow(() -> new ProtocolException("'" + node + "' is not an HTTP address"));
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            plain.setTcpNoDelay(true);
            Socket socket = connector.isPresent() ? connector.get().secure(plain) : plain;
            // Every node allows the host name localhost, but not necessarily the one in JOIN.
            String request = method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
                    + "Content-Type: application/json\r\nContent-Length: "
                    + json.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + json;
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return parse(new String(socket.getInputStream().readNBytes(MAX_RESPONSE_BYTES), StandardCharsets.UTF_8));
        }
    }

    private static Response parse(String text) throws ProtocolException {
        Matcher response = RESPONSE.matcher(text);
        if (!response.matches()) {
            throw new ProtocolException("no HTTP response");
        }
        try {
            return new Response(
                    Integer.parseInt(response.group(1)), JsonMapper.shared().readTree(response.group(2)));
        } catch (JacksonException malformed) {
            throw new ProtocolException("the response is not JSON");
        }
    }
}
