package io.quorate.resp.execution;

import io.quorate.api.Bytes;
import io.quorate.core.log.Publication;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisBatchMerger;
import io.quorate.core.redis.RedisOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sends the first calls of a queue as a part of a batch, repeats it after an overload, and withdraws it if the client has
 * left. It is reused for the next calls once it has {@linkplain #completed completed}. Confined to the event loop.
 */
abstract class BatchPart extends RedisBatchMerger.Part implements WorkerService.Withdrawable<RedisOutcome> {
    /** A part takes no further call once it has this size. */
    private static final long PART_BYTES = 1 << 20;

    private final GatewayClient gateway;
    private final RedisBatchMerger merger;
    private final SendWindow window;
    private int started;
    private long units;
    private long startNanos;
    private long timeoutMillis;
    private boolean writes;
    private boolean wasSent;

    /** Whether empty commands have taken the place of the calls. */
    private boolean isWithdrawn;

    private List<RedisBatch.Script> scripts = List.of();
    private Optional<Publication.Predecessor> after = Optional.empty();

    BatchPart(GatewayClient gateway, RedisBatchMerger merger, SendWindow window) {
        this.gateway = gateway;
        this.merger = merger;
        this.window = window;
    }

    abstract Call first();

    /** This range of the outcome's replies answers the first calls. */
    abstract void completed(RedisOutcome outcome, int from, int to, boolean mayHaveWritten);

    void start(CallOrder order) {
        startNanos = System.nanoTime();
        timeoutMillis = gateway.settings.commandTimeoutMillis();
        started = 0;
        writes = false;
        wasSent = false;
        after = gateway.writes.lastPublished();
        long bytes = 0;
        long commandBytes = 0;
        boolean watches = false;
        boolean searches = false;
        for (Call call = first();
                call != null && (started == 0 || (mayJoin(call) && !order.mustWait(call)));
                call = call.next) {
            started++;
            long callBytes = call.atomicCommand().bytes();
            commandBytes += callBytes;
            bytes += callBytes + (call.mode.scripts().isEmpty() ? 0 : addScripts(call));
            writes |= call.mode.kind().writes();
            // A leader that has a script neither receives nor compiles its source again.
            units = SendWindow.units(started, commandBytes);
            searches |= call.mode.kind() == Call.Kind.SEARCH;
            watches |= call.mode.kind() == Call.Kind.WATCH;
            if ((watches && (call.next == null || !call.next.mayFollowWatch()))
                    || units >= window.limit()
                    || bytes >= PART_BYTES
                    || started == RedisBatch.MAX_COMMANDS) {
                break;
            }
        }
        window.sent(units);
        Call.Mode mode = first().mode;
        boolean isAlone = mode.spansPartitions()
                || searches
                || !scripts.isEmpty()
                || after.isPresent()
                || bytes > RedisBatchMerger.MAX_PART_BYTES;
        merger.add(this, started, isAlone ? null : gateway.kind(mode, writes));
    }

    /** A leader that has no memory for a large call would refuse the others too. */
    private boolean mayJoin(Call call) {
        Call.Mode mode = first().mode;
        return call.mode.database().equals(mode.database())
                && call.mode.caller().equals(mode.caller())
                && call.atomicCommand().bytes() <= PART_BYTES;
    }

    /** Returns the size of the scripts that are new in this part. */
    private long addScripts(Call call) {
        long bytes = 0;
        scripts = scripts.isEmpty() ? new ArrayList<>(1) : scripts;
        for (RedisBatch.Script script : call.mode.scripts()) {
            if (!scripts.contains(script)) {
                scripts.add(script);
                bytes += script.source().map(Bytes::length).orElse(0);
            }
        }
        return bytes;
    }

    @Override
    protected int partition() {
        return first().partition;
    }

    @Override
    protected void addCommandsTo(List<AtomicCommand> batch) {
        isWithdrawn = wasSent && gateway.disconnect.isAbandoned();
        wasSent = true;
        int left = started;
        for (Call call = first(); call != null && left-- > 0; call = call.next) {
            batch.add(isWithdrawn ? AtomicCommand.Multi.EMPTY : call.atomicCommand());
        }
    }

    @Override
    protected void send(List<AtomicCommand> batch) {
        try {
            gateway.runOnce(
                    first().mode.caller(), gateway.batch(first(), writes, batch, scripts, after), timeoutMillis, this);
        } catch (RuntimeException failure) {
            gateway.fail(failure);
            accept(new RedisOutcome.Unknown());
        }
    }

    @Override
    public void accept(RedisOutcome outcome) {
        merger.distribute(this, outcome);
    }

    @Override
    public boolean withdraws(int command) {
        return ((BatchPart) partWith(command)).withdraw();
    }

    @Override
    public void shortened() {
        merger.shortened(this);
    }

    /** A call across partitions is also asked about when another client leaves, which is no refusal. */
    private boolean withdraw() {
        Disconnect disconnect = gateway.disconnect;
        isWithdrawn = first().mode.spansPartitions() ? disconnect.isAbandoned() : disconnect.refused();
        return isWithdrawn;
    }

    @Override
    protected void ended(RedisOutcome ofBatch, int from, int to) {
        RedisOutcome outcome =
                isWithdrawn && ofBatch instanceof RedisOutcome.Done ? new RedisOutcome.Unknown() : ofBatch;
        if (!(outcome instanceof RedisOutcome.Done)) {
            gateway.disconnect.refused();
        }
        try {
            if (!GatewayClient.isOverloaded(outcome)
                    || !gateway.retryLater(startNanos, gateway.settings.commandTimeoutMillis(), this::retry)) {
                if (outcome instanceof RedisOutcome.Done) {
                    window.answered(units, partition(), writes, System.nanoTime() - startNanos);
                } else {
                    window.failed(units);
                }
                gateway.writes.track(partition(), outcome, gateway.map());
                scripts = List.of();
                completed(outcome, from, to, writes);
            }
        } catch (RuntimeException failure) {
            gateway.fail(failure);
        }
    }

    private void retry(long leftMillis) {
        timeoutMillis = leftMillis;
        merger.add(this, started, null);
    }
}
