/**
 * The store that keeps one JSON file per key, for people who want to look inside.
 *
 * <p>{@link io.quorate.server.store.json.JsonStore} has a {@link io.quorate.server.store.json.JsonReplica} for each
 * partition, which writes files beside their names, notes the keys in a journal and renames the files. {@code
 * JsonLayout} says what lies where, {@code JsonRecords} what a file holds. {@link
 * io.quorate.server.store.json.RecordDirectory} reads and writes such files without a store, for import and export.
 */
@NullMarked
package io.quorate.server.store.json;

import org.jspecify.annotations.NullMarked;
