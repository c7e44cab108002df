/** The conventions of the programs that an import reads from: CSV dialects, Redis addresses and Redis connections. */
@NullMarked
package io.quorate.cli.source;

import org.jspecify.annotations.NullMarked;
