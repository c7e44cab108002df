/**
 * Assembles nodes from the core, the adapters and an event loop. This package holds what {@code controller} and {@code
 * worker} share; those two do not depend on each other.
 */
@NullMarked
package io.quorate.node.wiring;

import org.jspecify.annotations.NullMarked;
