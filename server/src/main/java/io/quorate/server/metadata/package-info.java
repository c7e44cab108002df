/**
 * The controllers' metadata log on Apache Ratis. {@link io.quorate.server.metadata.RatisMetadataLog} explains the
 * design.
 *
 * <p>{@code MetadataLogLimits} limits the size of a command and of the state. docs/formats.md lists the versions of all
 * formats.
 */
@NullMarked
package io.quorate.server.metadata;

import org.jspecify.annotations.NullMarked;
