/**
 * The names of keys (ADR 142). To a client, a key is a database number and a name. Behind the edges it is one <em>stored
 * key</em>, which {@link io.quorate.core.key.Database} builds, and {@link io.quorate.core.key.Key} takes apart.
 */
@NullMarked
package io.quorate.core.key;

import org.jspecify.annotations.NullMarked;
