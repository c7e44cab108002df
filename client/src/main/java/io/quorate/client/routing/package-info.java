/**
 * Request routing. A {@link io.quorate.client.routing.Router} lists the workers for a key, leader first, and a {@link
 * io.quorate.client.routing.Rotation} steps through them. {@link io.quorate.client.routing.MapRouter} caches the
 * partition map, and refreshes it in the background when a response shows that it is stale.
 */
@NullMarked
package io.quorate.client.routing;

import org.jspecify.annotations.NullMarked;
