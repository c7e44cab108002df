package io.quorate.client.routing;

import io.quorate.client.http.Address;
import java.util.Optional;

/**
 * A worker that requests can be sent to.
 *
 * @param id empty if only the address is known
 * @param address its HTTP address
 * @param region empty for none
 */
public record KnownWorker(Optional<String> id, Address address, String region) {}
