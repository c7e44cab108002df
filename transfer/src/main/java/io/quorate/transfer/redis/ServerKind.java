package io.quorate.transfer.redis;

/** The servers that a migration connects to. */
public enum ServerKind {
    REDIS("REDISCLI_AUTH and the user in SOURCE", "--redis-ca"),
    SENTINEL("--sentinel-credentials", "--redis-ca"),
    QUORATE("--credentials", "--ca");

    final String credentialsOption;
    final String caOption;

    ServerKind(String credentialsOption, String caOption) {
        this.credentialsOption = credentialsOption;
        this.caOption = caOption;
    }
}
