/**
 * The store with one JSON file for each key.
 *
 * <p>{@link io.quorate.storage.store.json.JsonStore} has a {@code JsonReplica} for each partition, which writes
 * temporary files, journals the keys and renames the files into place. {@code JsonLayout} defines the directories and
 * {@code JsonRecords} the file content. {@link io.quorate.storage.store.json.RecordDirectory} uses the same files for
 * import and export.
 *
 * <p>docs/formats.md lists the versions of all formats.
 */
@NullMarked
package io.quorate.storage.store.json;

import org.jspecify.annotations.NullMarked;
