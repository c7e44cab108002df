package io.quorate.core.replica.lead.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.core.key.Database;
import io.quorate.core.log.Change;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.copy.ChangedKeys;
import io.quorate.core.replica.copy.PinnedSnapshots;
import io.quorate.core.replica.evaluation.LongEvaluation;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lead.pipeline.Next;
import io.quorate.core.replica.lead.pipeline.ReadOnlyDatabases;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.WorkerMemory;
import io.quorate.core.wire.CopyCommandsV1;
import java.util.List;
import java.util.stream.Stream;

/** Evaluates the {@link CopyCommandsV1}, which use the state of the leader instead of a keyspace. */
public final class CopyRequests {
    private static final List<String> NAMES =
            List.of(CopyCommandsV1.SNAPSHOT, CopyCommandsV1.AT, CopyCommandsV1.CHANGES, CopyCommandsV1.READ_ONLY);

    private static final Next ENDED = new Next.Reject(
            Problem.POSITION_GONE, "the snapshot has ended, because it was idle or its partition has another leader");

    public final PinnedSnapshots snapshots;
    public final ChangedKeys changes;
    private final LeaderContext leader;
    private final ReadOnlyDatabases readOnly;

    public CopyRequests(LeaderContext leader, WorkerMemory memory, ReadOnlyDatabases readOnly) {
        this.leader = leader;
        this.readOnly = readOnly;
        this.snapshots = new PinnedSnapshots(leader.replica(), leader.worker());
        this.changes = new ChangedKeys(leader.replica(), leader.worker(), memory);
    }

    static boolean includes(AtomicCommand command) {
        return command instanceof Arguments arguments
                && arguments.at(0).startsWith(CopyCommandsV1.PREFIX)
                && NAMES.contains(arguments.keyword(0));
    }

    /** Evaluates the first command of a request. Its gateway has checked the arguments, the permissions and the feature level. */
    Next evaluate(LongRequests.Request request, Waiters waiters) {
        Arguments command = request.batch().command();
        return switch (command.keyword(0)) {
            case CopyCommandsV1.AT -> new Next.AwaitTurn(_ -> read(request, command));
            case CopyCommandsV1.CHANGES ->
                reply(
                        request,
                        changes.after(
                                Database.of(command.at(1)),
                                Revision.parse(command.keyword(2)).orElse(Revision.NONE)));
            case CopyCommandsV1.SNAPSHOT -> openSnapshot(request, command);
            default -> setReadOnly(request, command, waiters);
        };
    }

    private Next openSnapshot(LongRequests.Request request, Arguments command) {
        Claim claim = Claim.toList(command.at(2));
        if (leader.locks().blocks(claim) && leader.worker().rules.enforces(Rule.EXPORT_AWAITS_LOCKS)) {
            return new Next.AwaitLocks(claim);
        }
        leader.openEntry().close();
        leader.openEntry().add(new Change.Time());
        leader.openEntry().close();
        snapshots.open(command.at(1).compact(), command.at(2).compact(), Long.parseLong(command.keyword(3)));
        return replyAtCommit(request, Reply.OK);
    }

    private Next setReadOnly(LongRequests.Request request, Arguments command, Waiters waiters) {
        String mode = command.keyword(2);
        if (mode.equals("ON") && leader.locks().blocks(Claim.toClear())) {
            return new Next.AwaitLocks(Claim.toClear());
        }
        List<Bytes> keys = Stream.concat(Stream.of(command.at(1)), command.from(3).stream())
                .toList();
        readOnly.set(keys.stream().map(Database::of).toList(), !mode.equals("OFF"));
        leader.commits().await(leader.openEntry().lastAssignedIndex(), waiters::wakeAll);
        if (!mode.equals(CopyCommandsV1.NO_WAIT)) {
            return replyAtCommit(request, Reply.OK);
        }
        return replyAtCommit(
                request,
                new Reply.Array(keys.stream()
                        .filter(key -> leader.locks()
                                .blocks(Claim.toList(Database.of(key).prefix())))
                        .<Reply>map(key -> new Reply.Bulk(key.compact()))
                        .toList()));
    }

    private Next replyAtCommit(LongRequests.Request request, Reply reply) {
        request.pending().view.require(leader.openEntry().lastAssignedIndex());
        return reply(request, reply);
    }

    private void read(LongRequests.Request request, Arguments command) {
        LongEvaluation.Input input = request.input();
        RedisBatch read = input.request().with(List.of(new Arguments(command.from(2))));
        snapshots.read(
                command.at(1),
                new LongEvaluation.Input(
                        input.commands(), read, input.scope(), input.events(), input.misdirected(), input.level()),
                () -> leader.longLocks().reportProgress(request.pending().origin),
                reply -> request.pending()
                        .proceed(reply.map(found -> reply(request, found)).orElse(ENDED)));
    }

    private static Next reply(LongRequests.Request request, Reply reply) {
        request.log().add(reply);
        return request.finish().get();
    }
}
