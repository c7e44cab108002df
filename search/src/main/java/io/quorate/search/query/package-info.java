/**
 * Runs queries. {@code QueryParser} turns a query string into clauses, {@code Compiler} turns these into a Lucene query, and
 * {@link io.quorate.search.query.Matches} visits what it matches.
 */
@NullMarked
package io.quorate.search.query;

import org.jspecify.annotations.NullMarked;
