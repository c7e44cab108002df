/** {@code FT.AGGREGATE}, which streams the matches of a query through a pipeline of steps. */
@NullMarked
package io.quorate.search.aggregate;

import org.jspecify.annotations.NullMarked;
