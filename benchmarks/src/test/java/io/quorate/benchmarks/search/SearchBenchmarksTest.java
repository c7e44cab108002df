package io.quorate.benchmarks.search;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.benchmarks.load.LostWriteException;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SearchBenchmarksTest {
    private final Documents documents = new Documents(1_000);

    @Test
    void tenDocumentsShareACustomerAndNoneAPrice() {
        assertThat(IntStream.range(0, 1_500).map(documents::price))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, 1_500).boxed().toList());
        assertThat(IntStream.range(0, 1_000)
                        .boxed()
                        .collect(groupingBy(documents::customer, counting()))
                        .values())
                .hasSize(100)
                .containsOnly(10L);
    }

    @Test
    void onlyACompleteReplyWithTheRightContentIsCorrect() {
        assertThat(isCorrect(2L, "doc:1", content(1), "doc:0", content(0))).isTrue();
        assertThat(isCorrect(3L, "doc:1", content(1), "doc:0", content(0))).isFalse();
        assertThat(isCorrect(2L, "doc:1", content(1))).isFalse();
        assertThat(isCorrect(2L, "doc:1", content(1), "doc:1", content(1))).isFalse();
        assertThat(isCorrect(2L, "doc:1", content(1), "doc:2", content(2))).isFalse();
        assertThat(isCorrect(2L, "doc:1", content(1), "doc:0", content(1))).isFalse();
        assertThat(isCorrect(2L, "doc:1", content(1), "doc:0", List.of())).isFalse();
    }

    @Test
    void recallIsTheFractionOfTheTrueNeighbors() {
        Embeddings embeddings = new Embeddings(100, 16);

        assertThat(embeddings.recall(query -> byDistance(embeddings, query).subList(0, 10)))
                .isEqualTo(1);
        assertThat(embeddings.recall(query -> byDistance(embeddings, query).subList(3, 13)))
                .isEqualTo(0.7);
    }

    @Test
    void theSmallestSufficientEfIsFound() {
        assertThat(IntStream.of(1, 10, 11, 57, 1_000).map(least -> VectorBenchmark.smallestEf(ef -> ef >= least)))
                .containsExactly(10, 10, 11, 57, 1_000);
        assertThatThrownBy(() -> VectorBenchmark.smallestEf(_ -> false)).hasMessageContaining("recall is below 0.95");
    }

    @Test
    @Timeout(30)
    void aWrongReplyEndsTheMeasurement() {
        LostWriteException wrong = new LostWriteException("wrong");

        assertThatThrownBy(() -> QueryRate.measure(2, Duration.ofMinutes(1), StringWriter::new, (_, _) -> {
                    throw wrong;
                }))
                .isSameAs(wrong);
    }

    private boolean isCorrect(Object... reply) {
        return documents.isCorrect(List.of(reply), 2, number -> number < 2);
    }

    private List<String> content(int number) {
        return documents.fields(number).entrySet().stream()
                .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                .toList();
    }

    private static List<Integer> byDistance(Embeddings embeddings, float[] query) {
        double[] squares = embeddings.vectors.stream()
                .mapToDouble(vector -> IntStream.range(0, query.length)
                        .mapToDouble(at -> Math.pow(query[at] - vector[at], 2))
                        .sum())
                .toArray();
        return IntStream.range(0, squares.length)
                .boxed()
                .sorted(Comparator.comparingDouble(id -> squares[id]))
                .toList();
    }
}
