/** Support for external import sources: CSV dialects, Redis URLs and Redis connections. */
@NullMarked
package io.quorate.cli.source;

import org.jspecify.annotations.NullMarked;
