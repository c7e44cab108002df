/** Keeps Lucene indexes equal to the keys of a replica, and runs searches on them. */
@NullMarked
package io.quorate.search;

import org.jspecify.annotations.NullMarked;
