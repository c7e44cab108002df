/**
 * A minimal JSON parser, so that the client has no dependencies. {@link io.quorate.client.json.JsonReader} produces a
 * {@link io.quorate.client.json.Json}, whose accessors return empty for a missing member; {@link
 * io.quorate.client.json.RequiredMembers} throws instead.
 */
@NullMarked
package io.quorate.client.json;

import org.jspecify.annotations.NullMarked;
