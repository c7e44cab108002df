/**
 * The Java client for Quorate. Packages that are not exported may change in any release.
 */
module quorate.client {
    requires transitive quorate.api;
    requires java.net.http;
    requires static org.jspecify;

    exports io.quorate.client;
    exports io.quorate.client.lock;
    exports io.quorate.client.transaction;
}
