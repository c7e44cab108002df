/**
 * The controllers' metadata log on Apache Ratis. {@link io.quorate.server.metadata.RatisMetadataLog} explains the
 * design.
 */
@NullMarked
package io.quorate.server.metadata;

import org.jspecify.annotations.NullMarked;
