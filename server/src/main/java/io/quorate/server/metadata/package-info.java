/**
 * The controllers' metadata log, kept by one Apache Ratis group, whose members change one at a time.
 *
 * <p>{@link io.quorate.server.metadata.RatisMetadataLog#open} takes part in the group and {@code propose} hands it a
 * command; the listener hears, on one thread, what the group commits and who is active. Ratis calls
 * {@link io.quorate.server.metadata.MetadataStateMachine}. Before it reads its files, {@code TornTail} and
 * {@code UnfinishedPurge} mend what a crash left in them.
 */
@NullMarked
package io.quorate.server.metadata;

import org.jspecify.annotations.NullMarked;
