package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.client.Refusal;
import java.util.Optional;

/**
 * A call with its routing key.
 *
 * @param route the key whose replicas are tried first
 * @param rejection the validation error, if the call must not be sent
 */
public record RoutedCall<T>(Bytes route, ClientCall<T> call, Optional<Refusal> rejection) {}
