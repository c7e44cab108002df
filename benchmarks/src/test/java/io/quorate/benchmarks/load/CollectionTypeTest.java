package io.quorate.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.benchmarks.wire.Content;
import java.net.Socket;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

class CollectionTypeTest {
    private static final Content CONTENT = new Content(20);

    @Test
    void onlyTheWrittenElementsInTheirOrderAreAccepted() {
        verifyListOfThree(0, 1, 2);

        assertThatThrownBy(() -> verifyListOfThree(0, 1)).hasMessage("The list has 2 of 3 elements.");
        assertThatThrownBy(() -> verifyListOfThree(0, 2, 1)).isInstanceOf(LostWriteException.class);
        assertThatThrownBy(() -> verifyListOfThree(0, 1, 2, 3)).isInstanceOf(LostWriteException.class);
    }

    private static void verifyListOfThree(long... stored) {
        Jedis redis = new Jedis(Socket::new) {
            @Override
            public List<String> lrange(String key, long start, long stop) {
                return LongStream.of(stored)
                        .skip(start)
                        .mapToObj(CONTENT::value)
                        .toList();
            }
        };
        CollectionType.LIST.verify(redis, "list", 3, CONTENT);
    }
}
