package io.quorate.transfer.importer;

import io.quorate.transfer.key.DatabaseMapping;

/**
 * The options of an import.
 *
 * @param keyPrefix prepended to every key
 * @param onlyAbsent whether existing keys are left unchanged
 * @param dryRun whether to validate without writing
 * @param resume whether to resume an interrupted import, if there is one
 * @param skipMalformed whether malformed records are skipped
 * @param mayEvict whether a database may evict keys to make room
 */
public record ImportOptions(
        String keyPrefix,
        boolean onlyAbsent,
        boolean dryRun,
        boolean resume,
        boolean skipMalformed,
        boolean mayEvict,
        DatabaseMapping databases) {}
