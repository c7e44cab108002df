package io.quorate.core.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.KeyChange;
import io.quorate.api.Lifetime;
import io.quorate.api.Outcome;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ScanOutcome;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WriteName;
import io.quorate.core.backup.BackupFile;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.Directive;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.Message;
import io.quorate.core.message.Replication;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.transaction.TransactionReply;
import io.quorate.core.transaction.TransactionRequest;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The golden and random tests cover every kind of message and record. */
class SampleCoverageTest {
    private static final Set<Class<?>> SAMPLED = sampled();
    private static final Set<Class<?>> RANDOM = random();

    static List<Class<?>> sealedTypes() {
        return List.of(
                Message.class,
                BackupMessage.class,
                BackupFile.class,
                Directive.class,
                DirectiveReply.class,
                Replication.Request.class,
                Replication.Reply.class,
                ClientRequest.class,
                ClientReply.class,
                ForwardedReply.class,
                Command.class,
                WriteName.class,
                Condition.class,
                Lifetime.class,
                Outcome.class,
                ReadOutcome.class,
                ScanOutcome.class,
                WatchOutcome.class,
                KeyChange.class,
                AtomicCommand.class,
                RedisOutcome.class,
                FeedRequest.class,
                FeedOutcome.class,
                Reply.class,
                TransactionRecord.class,
                TransactionRequest.class,
                TransactionReply.class,
                LogRecord.class,
                Change.class);
    }

    @ParameterizedTest
    @MethodSource("sealedTypes")
    void everyVariantHasAFixedAndARandomSample(Class<?> sealed) {
        assertThat(SAMPLED).contains(sealed.getPermittedSubclasses());
        assertThat(RANDOM).contains(sealed.getPermittedSubclasses());
    }

    @Test
    void everySealedTypeInTheSamplesIsChecked() {
        Set<Class<?>> found = new HashSet<>();
        for (Class<?> type : SAMPLED) {
            Arrays.stream(type.getInterfaces()).filter(Class::isSealed).forEach(found::add);
        }
        assertThat(found).containsExactlyInAnyOrderElementsOf(sealedTypes());
    }

    private static Set<Class<?>> sampled() {
        Set<Class<?>> seen = new HashSet<>();
        Format.all().forEach(format -> collect(format.samples().values(), seen));
        return seen;
    }

    private static Set<Class<?>> random() {
        Set<Class<?>> seen = new HashSet<>();
        RandomValues values = new RandomValues(1);
        for (Format<?> format : Format.all()) {
            for (int i = 0; i < 2_000; i++) {
                collect(format.next(values), seen);
            }
        }
        return seen;
    }

    private static void collect(Object value, Set<Class<?>> seen) {
        if (value instanceof Iterable<?> all) {
            all.forEach(each -> collect(each, seen));
        } else if (value instanceof Optional<?> optional) {
            optional.ifPresent(each -> collect(each, seen));
        } else if (value instanceof Entry entry) {
            collect(entry.changes(), seen);
        } else if (value instanceof Arguments) {
            seen.add(Arguments.class);
        } else if (value instanceof Record) {
            seen.add(value.getClass());
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                collect(component(component, value), seen);
            }
        }
    }

    private static Object component(RecordComponent component, Object value) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(value);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("components of records can be read", e);
        }
    }
}
