/** The threads on which a worker uses its store, and what Redis commands need on them. Start with {@code StoreExecutor}. */
@NullMarked
package io.quorate.node.wiring.store;

import org.jspecify.annotations.NullMarked;
