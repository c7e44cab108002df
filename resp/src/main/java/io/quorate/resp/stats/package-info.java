/** What INFO reports about commands, keys and the process. */
@NullMarked
package io.quorate.resp.stats;

import org.jspecify.annotations.NullMarked;
