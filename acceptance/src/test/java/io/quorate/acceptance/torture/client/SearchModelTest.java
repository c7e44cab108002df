package io.quorate.acceptance.torture.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.torture.client.SearchModel.Item;
import io.quorate.acceptance.torture.client.SearchModel.KeyType;
import io.quorate.acceptance.torture.client.SearchModel.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SearchModelTest {
    private static final Query ALL = Query.all(KeyType.HASH);
    private static final long FIRST = 20;
    private static final long LAST = 22;

    private static OptionalLong explain(List<Item> found) {
        return ALL.explain(ALL.scan(found), FIRST, LAST);
    }

    @Test
    void theResultAfterAnyStepDuringTheCallIsAccepted() {
        for (long steps = FIRST; steps <= LAST; steps++) {
            assertThat(explain(SearchModel.items(steps))).hasValue(steps);
        }
    }

    @Test
    void aStaleResultIsRejectedAndSoIsOneOfAStepThatWasNotSent() {
        assertThat(explain(SearchModel.items(FIRST - 1))).isEmpty();
        assertThat(explain(SearchModel.items(LAST + 1))).isEmpty();
    }

    @Test
    void aResultThatLacksAnyKeyIsRejected() {
        assertThat(SearchModel.items(FIRST)).isNotEmpty().allSatisfy(missing -> {
            List<Item> found = new ArrayList<>(SearchModel.items(FIRST));
            found.remove(missing);
            assertThat(explain(found)).isEmpty();
        });
    }

    @Test
    void aResultWithADeletedKeyIsRejected() {
        List<Item> current = SearchModel.items(FIRST);
        assertThat(SearchModel.items(FIRST / 2))
                .filteredOn(old -> current.stream().noneMatch(item -> item.number() == old.number()))
                .isNotEmpty()
                .allSatisfy(deleted -> assertThat(explain(Stream.concat(current.stream(), Stream.of(deleted))
                                .toList()))
                        .isEmpty());
    }

    @Test
    void aResultWithAPartOfAStepIsRejectedAlthoughEachKeyIsPossible() {
        List<Item> written = SearchModel.items(LAST).stream()
                .filter(item -> item.step() == LAST)
                .toList();
        assertThat(written).hasSizeGreaterThan(1).allSatisfy(early -> {
            List<Item> torn = new ArrayList<>(SearchModel.items(LAST - 1));
            torn.removeIf(item -> item.number() == early.number());
            torn.add(early);
            assertThat(explain(torn)).isEmpty();
        });
    }

    @Test
    void aScanFiltersByColorAndPriceAndOrdersByDistance() {
        List<Item> items = List.of(
                new Item(0, 7, "red", 10),
                new Item(1, 8, "red", 20),
                new Item(2, 9, "blue", 19),
                new Item(3, 6, "red", 21));
        assertThat(new Query(KeyType.JSON, Optional.of("red"), 10, 20, Optional.of(19.25f)).scan(items))
                .isEqualTo("[:2, search/JSON/1, [step, 8], search/JSON/0, [step, 7]]");
    }
}
