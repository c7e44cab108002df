/** The log entry that a leader is building, and the transaction records in it. */
@NullMarked
package io.quorate.core.replica.entry;

import org.jspecify.annotations.NullMarked;
