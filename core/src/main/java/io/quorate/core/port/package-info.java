/**
 * The interfaces between the core and its environment. Each port has a production, an in-memory and a faulty
 * implementation.
 */
@NullMarked
package io.quorate.core.port;

import org.jspecify.annotations.NullMarked;
