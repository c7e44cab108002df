/** Maps keys to Lucene documents. {@link io.quorate.search.index.Layout} describes the mapping. */
@NullMarked
package io.quorate.search.index;

import org.jspecify.annotations.NullMarked;
