package io.quorate.core.replica.lead;

import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.lead.pipeline.Coordinator;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.PipelineRequest;
import io.quorate.core.replica.lead.pipeline.WriteLimits;
import io.quorate.core.replica.lead.redis.CopyRequests;
import io.quorate.core.replica.lead.redis.LongRequests;
import io.quorate.core.replica.lead.redis.NotificationSetting;
import io.quorate.core.replica.lead.redis.RedisAdmission;
import io.quorate.core.replica.lead.redis.Searches;
import io.quorate.core.replica.lead.redis.StagedWrites;
import io.quorate.core.replica.lead.redis.Waiters;
import io.quorate.core.replica.poll.Watches;
import io.quorate.core.replica.quorum.WriteResponder;
import io.quorate.core.replica.resource.RedisRuntime;
import java.util.List;

/**
 * The parts of a leader that change keys. A request is a {@link PipelineRequest}, which an evaluator turns into changes
 * of the {@link OpenEntry}.
 *
 * @param http evaluates the writes of the HTTP API
 * @param redis passes Redis commands to their evaluator
 * @param waiters orders the blocking ones
 * @param longRequests runs what is too large for the event loop
 * @param staged logs what is too large for one entry
 * @param sweeper deletes expired keys
 */
record Writers(
        WriteEvaluator http,
        RedisAdmission redis,
        Waiters waiters,
        LongRequests longRequests,
        StagedWrites staged,
        ExpirySweeper sweeper) {

    static Writers of(
            LeaderContext leader,
            WriteLimits limits,
            WriteResponder responder,
            RedisRuntime runtime,
            Coordinator coordinator,
            Watches watches,
            CopyRequests copies,
            Searches searches) {
        NotificationSetting notifications = new NotificationSetting(leader);
        StagedWrites staged = new StagedWrites(leader, limits, watches);
        LongRequests longRequests = new LongRequests(leader, staged, limits, searches);
        var redis =
                new RedisAdmission(leader, runtime, limits, notifications, longRequests, copies, searches, coordinator);
        return new Writers(
                new WriteEvaluator(leader, limits, responder),
                redis,
                redis.waiters,
                longRequests,
                staged,
                new ExpirySweeper(leader, notifications));
    }

    List<LeaderComponent> components() {
        return List.of(staged, longRequests, waiters);
    }
}
