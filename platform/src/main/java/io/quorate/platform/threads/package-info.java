/** How Linux schedules the server's threads (ADR 73). Every adapter may use this package. */
@NullMarked
package io.quorate.platform.threads;

import org.jspecify.annotations.NullMarked;
