/**
 * The records and messages of transactions across partitions (ADR 49).
 */
@NullMarked
package io.quorate.core.transaction;

import org.jspecify.annotations.NullMarked;
