/** Resumable import, and the JSON lines and progress files that it shares with export. */
@NullMarked
package io.quorate.transfer.importer;

import org.jspecify.annotations.NullMarked;
