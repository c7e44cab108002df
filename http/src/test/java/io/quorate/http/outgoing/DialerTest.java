package io.quorate.http.outgoing;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.RequestOptions;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DialerTest {
    @Test
    void aNodeIsReachedAtAnIpv6Address() throws Exception {
        Vertx vertx = Vertx.vertx();
        try {
            int port = vertx.createHttpServer()
                    .requestHandler(request -> request.response().end())
                    .listen(0, "::1")
                    .await()
                    .actualPort();
            HttpClient client = vertx.createHttpClient();
            RequestOptions options = new RequestOptions().setHost("::1").setPort(port);

            var response = Dialer.PLAINTEXT
                    .request(vertx.getOrCreateContext(), client, "http://[::1]:" + port, options, 10_000)
                    .compose(HttpClientRequest::send);

            assertThat(response.await(30, TimeUnit.SECONDS).statusCode()).isEqualTo(200);
        } finally {
            vertx.close().await();
        }
    }
}
