package io.quorate.core.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import org.junit.jupiter.api.Test;

class KeyspaceEventsTest {
    private static final String UPLOAD = "a.quorate-upload." + "0".repeat(32);

    @Test
    void noNotificationNamesAnUploadOrAReservedKey() {
        var events = new KeyspaceEvents("KEhxn", 1);
        assertThat(events.messages('h', "hset", new Database(1).stored(Bytes.utf8("a"))))
                .hasSize(2);
        assertThat(events.messages('n', "new", new Database(1).storedPrefix(Bytes.utf8(UPLOAD))))
                .isEmpty();
        assertThat(events.expired(new Database(1).storedPrefix(Bytes.utf8(UPLOAD))))
                .isEmpty();
        assertThat(events.messages(
                        'h',
                        "hset",
                        new Database(1).stored(InternalRecord.ofMigration(0).getFirst())))
                .isEmpty();
    }
}
