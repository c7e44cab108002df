package io.quorate.client.call;

import io.quorate.api.Bytes;
import io.quorate.client.Refusal;
import java.util.Optional;

/**
 * A call, with where it goes.
 *
 * @param route the key whose workers are asked first
 * @param rejection why it need not be sent, if that is known before
 */
public record RoutedCall<T>(Bytes route, ClientCall<T> call, Optional<Refusal> rejection) {}
