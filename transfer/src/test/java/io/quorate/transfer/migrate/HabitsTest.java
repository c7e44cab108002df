package io.quorate.transfer.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HabitsTest {
    private final Map<String, String> facts = new HashMap<>(Map.of(
            "timeout", "0",
            "tcp-keepalive", "300",
            "maxclients", "10000",
            "appendonly", "no",
            "client-output-buffer-limit", "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60",
            "proto-max-bulk-len", "536870912",
            "slowlog-log-slower-than", "10000",
            "slave0", "ip=127.0.0.1,port=0,state=online",
            "cmdstat_config|set", "calls=50,usec=1,rejected_calls=0,failed_calls=48"));
    private final Map<String, String> target = new HashMap<>(
            Map.of("tcp-keepalive", "60", "maxclients", "10000", "maxmemory", "0", "proto-max-bulk-len", "536870912"));
    private final List<String> users = new ArrayList<>(
            List.of("user default on nopass sanitize-payload ~* &* +@all", "user former off ~a*b -@all"));
    private final List<String> clients = new ArrayList<>(List.of("id=3 name=U flags=N user=default"));
    private final List<String> renamed = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        timeout;                    300;          after 300 s without a command
        tcp-keepalive;              10;           REDIS_KEEPALIVE
        maxclients;                 50000;        accepts 50000 connections
        connected_clients;          10001;        Spread the clients
        unixsocket;                 /run/r.sock;  Unix socket
        tls-port;                   6380;         TLS
        client-output-buffer-limit; pubsub 0 0 0; subscribers
        cluster_enabled;            1;            PARTITIONER=crc16
        maxmemory;                  5000000;      limit N 5000000 --policy noeviction
        proto-max-bulk-len;         999999999;    values of 999999999 bytes
        databases;                  1000;         1000 databases
        locale-collate;             de_DE;        SORT ALPHA
        busy-reply-threshold;       60000;        SCRIPT_STEPS
        notify-keyspace-events;     Ex;           events Ex
        notify-keyspace-events;     mo;           classes 'mo'
        save;                       '';           a restart does not empty it
        save;                       3600 1;       quorate backup
        appendonly;                 yes;          quorate backup
        slave1;                     ip=a,port=1,; has replicas
        slowlog-log-slower-than;    1000;         SLOWLOG_LOG_SLOWER_THAN=1000
        cmdstat_bgsave;             calls=1,;     quorate backup
        cmdstat_evalsha;            calls=1,;     NOSCRIPT
        cmdstat_migrate;            calls=1,;     DUMP and RESTORE
        cmdstat_bgrewriteaof;       calls=1,;     quorate backup
        cmdstat_debug;              calls=1,;     DEBUG
        cmdstat_shutdown;           calls=1,;     SIGTERM
        cmdstat_config|set;         calls=50,;    CONFIG SET
        """)
    void eachHabitIsOneWarning(String name, String value, String text) {
        facts.put(name, value);
        assertThat(warnings()).singleElement().asString().contains(text);
    }

    @Test
    void whatTheTargetAlreadyDoesIsNoWarning() {
        facts.putAll(Map.of("maxmemory", "5000000", "maxmemory_policy", "allkeys-lru", "notify-keyspace-events", "xE"));
        assertThat(String.join("", warnings())).contains("evicts keys", "--policy allkeys-lru", "events xE");
        target.putAll(Map.of("maxmemory", "5000000", "notify-keyspace-events", "Ex"));
        assertThat(warnings()).isEmpty();
    }

    @Test
    void usersAreNamedWithoutTheirPasswords() {
        users.set(0, "user default on #5e884898 ~* &* +@all");
        users.addAll(List.of(
                "user app on #abcdef01 ~app:* resetchannels +@all",
                "user reader on nopass ~* +@all -keys",
                "user suffix on nopass ~*:cache +@all"));
        clients.add("id=4 flags=U user=other");
        renamed.add("KEYS");
        assertThat(String.join("\n", warnings()))
                .contains(
                        "Create app, other, reader, suffix with",
                        "requires a password",
                        "Unix socket",
                        "renamed or disabled KEYS")
                .doesNotContain("5e884898", "abcdef01", "former");
    }

    @Test
    void whatCouldNotBeReadIsNamed() {
        facts.clear();
        users.clear();
        clients.clear();
        assertThat(warnings()).singleElement().asString().contains("denies ACL LIST, CLIENT LIST, CONFIG GET");
    }

    private List<String> warnings() {
        return Habits.of(new Habits.Source(facts, users, clients, renamed), target);
    }
}
