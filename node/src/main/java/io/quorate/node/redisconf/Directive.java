package io.quorate.node.redisconf;

import java.util.Locale;

/** The directives of Redis and Valkey that take effect. {@link Refusal} and {@code ignored.txt} have the others. */
enum Directive {
    INCLUDE,
    PORT,
    BIND,
    PROTECTED_MODE,
    UNIXSOCKET,
    UNIXSOCKETPERM,
    UNIXSOCKETGROUP,
    TIMEOUT,
    TCP_KEEPALIVE,
    MAXCLIENTS,
    TLS_PORT,
    TLS_CERT_FILE,
    TLS_KEY_FILE,
    TLS_CA_CERT_FILE,
    TLS_AUTH_CLIENTS,
    TLS_AUTH_CLIENTS_USER,
    TLS_KEY_FILE_PASS,
    TLS_CA_CERT_DIR,
    TLS_PROTOCOLS,
    TLS_CIPHERS,
    TLS_CIPHERSUITES,
    TLS_GROUPS,
    REQUIREPASS,
    USER,
    ROLE,
    ACLFILE,
    ACL_PUBSUB_DEFAULT,
    RENAME_COMMAND,
    SEARCH_DEFAULT_DIALECT,
    SEARCH_DEFAULT_SCORER,
    DIR,
    DBFILENAME,
    APPENDONLY,
    APPENDFILENAME,
    APPENDDIRNAME,
    AOF_LOAD_TRUNCATED,
    SAVE,
    DATABASES,
    MAXMEMORY,
    MAXMEMORY_POLICY,
    NOTIFY_KEYSPACE_EVENTS,
    AVAILABILITY_ZONE,
    LOGFILE,
    LOGLEVEL,
    LOG_FORMAT,
    SYSLOG_ENABLED,
    SYSLOG_IDENT,
    SYSLOG_FACILITY,
    PIDFILE,
    DAEMONIZE,
    SUPERVISED;

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
