/** Resumable import, and the JSON lines and progress files that it shares with export. */
@NullMarked
package io.quorate.cli.transfer;

import org.jspecify.annotations.NullMarked;
