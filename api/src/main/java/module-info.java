/**
 * The words that clients and servers of Quorate share. The module has the name that Java gave to the jar before it had a
 * description, so that programs which require it still find it.
 */
@SuppressWarnings("module") // The client is compiled later.
module quorate.api {
    requires static org.jspecify;

    exports io.quorate.api;
    exports io.quorate.api.pem to
            quorate.client;
}
