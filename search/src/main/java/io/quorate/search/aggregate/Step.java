package io.quorate.search.aggregate;

import io.quorate.api.Bytes;
import io.quorate.redis.expression.Expression;
import java.util.List;

/** A parsed step of a pipeline. Properties are named without {@code @}. */
sealed interface Step {
    record Apply(Expression expression, Bytes alias) implements Step {}

    record Filter(Expression condition) implements Step {}

    record Group(List<Bytes> properties, List<Reducer> reducers) implements Step {}

    /** {@code SORTBY} and {@code LIMIT}. Without keys, the rows keep their order. */
    record Arrange(List<SortKey> keys, long offset, long count) implements Step {}

    record SortKey(Bytes property, boolean isDescending) {}
}
