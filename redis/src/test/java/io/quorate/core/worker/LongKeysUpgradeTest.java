package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.LongKeys;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Errors;
import org.junit.jupiter.api.Test;

class LongKeysUpgradeTest extends RedisScenario {
    @Override
    int initialLevel() {
        return FeatureLevel.OLDEST_PEER;
    }

    @Test
    void noLongKeyIsLoggedOrForwardedBeforeEveryNodeCanDecodeIt() {

        String longest = "k".repeat(LongKeys.SHORT_BYTES);

        assertThat(call(0, "SET " + longest + " v", "GET " + longest + "k", "SET " + longest + "k v"))
                .startsWith("OK nil ERR " + Errors.LONG_KEY);
        assertThat(call(1, "SET " + longest + " v")).startsWith("ERR " + Errors.LONG_KEY);

        var delete = new ClientRequest.Write(WriteRequest.of(new Command.Delete(Bytes.utf8(longest + "k"))));
        Now now = cluster.now();
        cluster.worker(gateway())
                .act(core -> core.request(++requestId, delete, now.monotonicNanos() + TIMEOUT_NANOS, now));
        run("settle");
        assertThat(cluster.response(""))
                .isEqualTo(new ClientReply.Written(new Outcome.NotApplied(Problem.KEY_TOO_LARGE, Errors.LONG_KEY)));
    }
}
