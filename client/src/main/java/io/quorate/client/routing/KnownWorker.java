package io.quorate.client.routing;

import io.quorate.client.http.Address;
import java.util.Optional;

/**
 * A process that can be asked for keys.
 *
 * @param id empty when only the address is known
 * @param address of its HTTP interface, without a path
 * @param region empty for none
 */
public record KnownWorker(Optional<String> id, Address address, String region) {
    public KnownWorker(Optional<String> id, Address address) {
        this(id, address, "");
    }
}
