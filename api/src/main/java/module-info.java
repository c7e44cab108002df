/** The types shared by Quorate's clients and servers. */
@SuppressWarnings("module") // The client is compiled later.
module quorate.api {
    requires static org.jspecify;

    exports io.quorate.api;
    exports io.quorate.api.json to
            quorate.client;
    exports io.quorate.api.pem to
            quorate.client;
}
