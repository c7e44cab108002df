/** Support for external import sources: CSV dialects, and the databases and collections of Redis. */
@NullMarked
package io.quorate.transfer.source;

import org.jspecify.annotations.NullMarked;
