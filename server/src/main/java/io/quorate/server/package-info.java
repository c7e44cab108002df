/** Controller and worker processes: the I/O adapters around the core, and their wiring. */
@NullMarked
package io.quorate.server;

import org.jspecify.annotations.NullMarked;
