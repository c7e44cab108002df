package io.quorate.http;

import static io.quorate.http.HttpFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the static files of the web UI. */
class UiFilesHttpTest {
    private final HttpFixture fixture = new HttpFixture();
    private final int port = fixture.controller(new FakeControllerService());

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void thePageIsServedWithAPolicyThatAllowsOnlyItsOwnFiles() throws IOException {
        ReceivedResponse page = send(port, "GET", "/");
        assertThat(page.status()).isEqualTo(200);
        assertThat(page.header("Content-Type")).contains("text/html; charset=utf-8");
        assertThat(page.header("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'")
                .doesNotContain("unsafe", "http:", "*");
        assertThat(page.text()).doesNotContain("<style", "onclick", "http://", "https://");
        assertThat(page.text().replace("<script type=\"module\" src=\"/ui/app.js\"></script>", ""))
                .doesNotContain("<script");
        assertThat(send(
                                port,
                                "GET",
                                "/",
                                "If-None-Match: " + page.header("ETag").orElseThrow())
                        .status())
                .isEqualTo(304);
        assertThat(send(port, "HEAD", "/").status()).isEqualTo(200);
    }

    @Test
    void everyFileOfTheListIsServedWithItsTypeAndNothingElseIs() throws IOException {
        String list = resource("files.txt");
        for (String name : list.lines().toList()) {
            ReceivedResponse file = send(port, "GET", "/ui/" + name);
            assertThat(file.status()).as(name).isEqualTo(200);
            assertThat(file.header("X-Content-Type-Options")).contains("nosniff");
            if (name.endsWith(".js")) {
                assertThat(file.header("Content-Type")).contains("text/javascript; charset=utf-8");
            }
        }
        for (String name :
                List.of("files.txt", "", "../logback.xml", "..%2flogback.xml", "vendor/", "App.js", "app.js/")) {
            assertThat(send(port, "GET", "/ui/" + name).status()).as(name).isEqualTo(404);
        }
        assertThat(send(port, "POST", "/ui/app.js").status()).isEqualTo(405);
    }

    @Test
    void whatTheScriptsImportIsServed() throws IOException {
        List<String> imported = new ArrayList<>();
        for (String name : resource("files.txt")
                .lines()
                .filter(name -> name.endsWith(".js"))
                .toList()) {
            java.util.regex.Pattern.compile("from \"\\./([^\"]+)\"")
                    .matcher(resource(name))
                    .results()
                    .forEach(found -> imported.add(found.group(1)));
        }
        assertThat(imported)
                .isNotEmpty()
                .isSubsetOf(resource("files.txt").lines().toList());
    }

    /** htm 3.1.1 with preact, unmodified; its licences are in the same directory. */
    @Test
    void vendoredFilesAreUnmodified() throws Exception {
        byte[] file = resource("vendor/htm-preact-standalone.js").getBytes(StandardCharsets.UTF_8);
        assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(file)))
                .isEqualTo("72284e8e9079c87817145df1110f74e8a2aa040b2fc384922e18dfcb46fc1fd7");
        assertThat(resource("vendor/LICENSE-htm.txt")).contains("Apache License");
        assertThat(resource("vendor/LICENSE-preact.txt")).contains("The MIT License");
    }

    private static String resource(String name) {
        try (InputStream stream = UiFilesHttpTest.class.getResourceAsStream("/ui/" + name)) {
            return new String(java.util.Objects.requireNonNull(stream, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
