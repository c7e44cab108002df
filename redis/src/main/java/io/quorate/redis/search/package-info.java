/** The definitions of search indexes, and the commands that change them. The module {@code search} runs the queries. */
@NullMarked
package io.quorate.redis.search;

import org.jspecify.annotations.NullMarked;
