package io.quorate.server.wiring.worker;

import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.WatchOutcome;
import io.quorate.api.WatchRequest;
import io.quorate.api.WriteRequest;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Refusal;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Member;
import io.quorate.core.message.ClientAnswer;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.port.AccessService;
import io.quorate.core.port.WorkerService;
import io.quorate.core.port.WorkerService.KeyPage;
import io.quorate.core.port.WorkerService.KeyQuery;
import io.quorate.core.port.WorkerService.PullReport;
import io.quorate.core.port.WorkerService.WorkerStatus;
import io.quorate.server.wiring.KeyListing;
import io.quorate.server.wiring.SecureLinks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What a worker's front ends call: requests become inputs of the core, its effects become answers. */
final class WorkerFrontDoor implements WorkerService {
    private final WorkerLoop loop;
    private final StoreDesk store;
    private final Supplier<Identity> identity;
    private final WorkerCondition condition;
    private final SecureLinks secure;
    private final AccessService access;
    private final Caller caller;

    WorkerFrontDoor(
            WorkerLoop loop,
            StoreDesk store,
            Supplier<Identity> identity,
            WorkerCondition condition,
            SecureLinks secure,
            AccessService access,
            Caller caller) {
        this.loop = loop;
        this.store = store;
        this.identity = identity;
        this.condition = condition;
        this.secure = secure;
        this.access = access;
        this.caller = caller;
    }

    @Override
    public WorkerService as(Caller other) {
        return other.equals(caller)
                ? this
                : new WorkerFrontDoor(loop, store, identity, condition, secure, access, other);
    }

    private void request(ClientRequest request, long timeoutMillis, Consumer<ClientAnswer> whenDone) {
        if (request.isAllowedBy(access.of(caller))) {
            loop.request(
                    caller.user(),
                    request,
                    timeoutMillis,
                    access.asks() || access.notesEverything() ? noted(request, whenDone) : whenDone);
        } else {
            Refusal refusal = access.refuse(caller, request.inWords());
            loop.act(_ -> whenDone.accept(request.refused(refusal.problem(), refusal.detail())));
        }
    }

    private Consumer<ClientAnswer> noted(ClientRequest request, Consumer<ClientAnswer> whenDone) {
        return answer -> {
            String outcome = outcome(answer);
            if (outcome.equals(Problem.FORBIDDEN.type())) {
                access.note("refused", caller, request.inWords(), outcome);
            } else if (access.notesEverything()) {
                access.note("asked", caller, request.inWords(), outcome);
            }
            whenDone.accept(answer);
        };
    }

    private static String outcome(ClientAnswer answer) {
        return switch (answer) {
            case ClientAnswer.Written(Outcome.Applied _) -> "applied";
            case ClientAnswer.Written(Outcome.ConditionFailed _) -> Problem.CONDITION_FAILED.type();
            case ClientAnswer.Written(Outcome.NotApplied(Problem problem, String _)) -> problem.type();
            case ClientAnswer.Written(Outcome.Unknown _) -> "unknown";
            case ClientAnswer.Read(ReadOutcome.NotServed(Problem problem, String _)) -> problem.type();
            case ClientAnswer.Scanned(ScanOutcome.NotServed(Problem problem, String _)) -> problem.type();
            case ClientAnswer.Watched(WatchOutcome.NotServed(Problem problem, String _)) -> problem.type();
            case ClientAnswer.Read _, ClientAnswer.Scanned _, ClientAnswer.Watched _ -> "served";
        };
    }

    @Override
    public void write(WriteRequest request, long timeoutMillis, Consumer<Outcome> whenDone) {
        request(
                new ClientRequest.Write(request),
                timeoutMillis,
                answer -> whenDone.accept(((ClientAnswer.Written) answer).outcome()));
    }

    @Override
    public void read(ReadRequest request, long timeoutMillis, Consumer<ReadOutcome> whenDone) {
        request(
                new ClientRequest.Read(request),
                timeoutMillis,
                answer -> whenDone.accept(((ClientAnswer.Read) answer).outcome()));
    }

    @Override
    public void scan(ScanRequest request, long timeoutMillis, Consumer<ScanOutcome> whenDone) {
        request(
                new ClientRequest.Scan(request),
                timeoutMillis,
                answer -> whenDone.accept(((ClientAnswer.Scanned) answer).outcome()));
    }

    @Override
    public void watch(WatchRequest request, long timeoutMillis, Consumer<WatchOutcome> whenDone) {
        request(
                new ClientRequest.Watch(request),
                timeoutMillis,
                answer -> whenDone.accept(((ClientAnswer.Watched) answer).outcome()));
    }

    @Override
    public void keys(KeyQuery query, Consumer<KeyPage> whenDone) {
        loop.input(core -> {
            var ranges = core.ranges(query.prefix());
            store.read(stored -> {
                KeyPage page = KeyListing.page(stored, ranges, query);
                loop.act(_ -> whenDone.accept(page));
            });
        });
    }

    @Override
    public void pull(Consumer<PullReport> whenDone) {
        long ticket = loop.pull(whenDone);
        loop.input(core -> core.pull(ticket, loop.now()));
    }

    /** The figures on damage in the store. Thread-safe. */
    StoreFigures storeFigures() {
        return store.figures();
    }

    @Override
    public ClusterMap map() {
        return loop.core().map();
    }

    @Override
    public WorkerStatus status() {
        Identity self = identity.get();
        List<PartitionReport.Role> roles = loop.core().roles();
        SequencedMap<String, Boolean> checks = new LinkedHashMap<>();
        checks.put("controller has answered", condition.controllerAnswered());
        checks.put("map is known", map().version() > 0);
        checks.put("not draining", !condition.draining());
        checks.put("disk has room", !condition.diskLow());
        return new WorkerStatus(
                self.worker(),
                self.cluster(),
                self.incarnation(),
                roles.size(),
                (int) roles.stream()
                        .filter(role -> role == PartitionReport.Role.LEADER)
                        .count(),
                condition.draining(),
                checks,
                secure.software());
    }

    @Override
    public SequencedMap<String, Boolean> rolloutChecks() {
        Member self = new Member(identity.get().worker(), identity.get().disk());
        SequencedMap<String, Boolean> checks = new LinkedHashMap<>();
        checks.put("controller has answered", condition.controllerAnswered());
        checks.put("replicas have caught up", condition.catchUp().isComplete(self, loop.core(), loop.now()));
        checks.put("not draining", !condition.draining());
        return checks;
    }
}
