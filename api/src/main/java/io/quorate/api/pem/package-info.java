/** Reads PEM files in the same way for the client and the server. It is not part of the public API. */
@NullMarked
package io.quorate.api.pem;

import org.jspecify.annotations.NullMarked;
