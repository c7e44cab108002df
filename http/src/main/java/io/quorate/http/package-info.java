/**
 * The HTTP API.
 *
 * <p>{@code worker} and {@code controller} contain the two servers; start with their routes. Each subpackage depends
 * only on the preceding ones: {@code exchange}, {@code outgoing}, {@code kv}, {@code watch}, {@code monitor}, {@code
 * controller}, {@code worker}.
 */
@NullMarked
package io.quorate.http;

import org.jspecify.annotations.NullMarked;
