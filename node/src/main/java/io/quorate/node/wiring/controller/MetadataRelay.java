package io.quorate.node.wiring.controller;

import io.quorate.api.Bytes;
import io.quorate.core.controller.ControllerInput;
import io.quorate.core.controller.MetadataLog;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataCodec;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Forwards the events of the metadata log to the controller's event loop, in order.
 *
 * <p>The log requests snapshots on its own thread, so the relay applies the same commands to a second copy of the state
 * on that thread.
 */
final class MetadataRelay implements MetadataLog.Listener {
    private final Consumer<ControllerInput> inputs;
    private final Function<String, Optional<String>> httpAddressOf;
    private ClusterState state = new ClusterState();

    /**
     * @param inputs accepts inputs on any thread and delivers them to the event loop in order
     * @param httpAddressOf maps a controller's ID to its HTTP address
     */
    MetadataRelay(Consumer<ControllerInput> inputs, Function<String, Optional<String>> httpAddressOf) {
        this.inputs = inputs;
        this.httpAddressOf = httpAddressOf;
    }

    @Override
    public void applied(long index, long epoch, Bytes command) {
        var _ = state.apply(MetadataCodec.decodeCommand(command), epoch);
        inputs.accept(new ControllerInput.Committed(index, epoch, command));
    }

    @Override
    public void restored(long index, Bytes snapshot) {
        state = MetadataCodec.decodeState(snapshot);
        inputs.accept(new ControllerInput.Restored(index, snapshot));
    }

    @Override
    public Bytes snapshot() {
        return MetadataCodec.encode(state);
    }

    @Override
    public void activityChanged(MetadataLog.Activity activity) {
        inputs.accept(new ControllerInput.ActivityChanged(
                activity, activity.activeControllerId().flatMap(httpAddressOf)));
    }

    /** Returns the applied state. Confined to the log's thread. */
    ClusterState state() {
        return state;
    }
}
