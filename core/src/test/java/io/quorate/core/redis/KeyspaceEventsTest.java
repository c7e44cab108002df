package io.quorate.core.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import org.junit.jupiter.api.Test;

class KeyspaceEventsTest {
    private static final String UPLOAD = "a.quorate-upload." + "0".repeat(32);

    @Test
    void noNotificationNamesAnUploadOrAReservedKey() {
        var events = new KeyspaceEvents("KEhxn", 1);
        assertThat(events.messages('h', "hset", 1, Bytes.utf8("a"))).hasSize(2);
        assertThat(events.messages('n', "new", 1, Bytes.utf8(UPLOAD))).isEmpty();
        assertThat(events.expired(Databases.stored(1, Bytes.utf8(UPLOAD)))).isEmpty();
        assertThat(events.messages('h', "hset", 1, ReservedKeys.ofMigration(0).getFirst()))
                .isEmpty();
    }
}
