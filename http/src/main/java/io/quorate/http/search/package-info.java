/** The endpoints of search indexes. They translate between JSON and the {@code FT} commands, which a leader runs. */
@NullMarked
package io.quorate.http.search;

import org.jspecify.annotations.NullMarked;
