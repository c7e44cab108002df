package io.quorate.resp.client;

import io.quorate.core.port.WorkerService.BlockedCommand;
import io.quorate.core.redis.BlockingCommand;
import io.quorate.core.redis.Reply;
import io.quorate.resp.execution.Call;
import io.quorate.resp.execution.GatewayClient;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** The blocking command that a connection is running, if any. Confined to the event loop. */
public final class BlockingState {
    private final ClientRegistry registry;
    private @Nullable BlockedCommand command;
    private boolean isBlocked;

    /** The reply if the command is unblocked before it has received an element. */
    private @Nullable Reply unblockedReply;

    BlockingState(ClientRegistry registry) {
        this.registry = registry;
    }

    /** @param callback receives the reply and the nanoseconds waited */
    public void start(GatewayClient gateway, Call call, ObjLongConsumer<Reply> callback) {
        isBlocked = true;
        unblockedReply = null;
        registry.adjustBlocked(1);
        command = gateway.block(call, (reply, waitedNanos) -> {
            isBlocked = false;
            registry.adjustBlocked(-1);
            callback.accept(
                    unblockedReply != null && BlockingCommand.isNullReply(reply) ? unblockedReply : reply, waitedNanos);
        });
    }

    public boolean isBlocked() {
        return isBlocked;
    }

    /** Ends the wait with this reply, unless the command has just received an element; returns whether it was blocked. */
    public boolean unblock(Reply reply) {
        if (!isBlocked || command == null) {
            return false;
        }
        unblockedReply = reply;
        command.unblock(false);
        return true;
    }

    public void disconnected() {
        if (isBlocked && command != null) {
            command.unblock(true);
        }
    }
}
