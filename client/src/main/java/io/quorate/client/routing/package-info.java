/**
 * Whom to ask for a key. {@link io.quorate.client.routing.Router#candidates} names the workers, the leader of the key's
 * partition first; {@link io.quorate.client.routing.Rotation#next} goes through them. {@link
 * io.quorate.client.routing.MapRouter} takes them from the map of the cluster, which it fetches before it first needs it
 * and again, in the background, when {@link io.quorate.client.routing.Router#invalidate} says that an answer did not fit.
 */
@NullMarked
package io.quorate.client.routing;

import org.jspecify.annotations.NullMarked;
