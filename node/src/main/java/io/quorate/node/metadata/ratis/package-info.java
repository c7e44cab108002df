/**
 * Replicates the metadata log with Apache Ratis. {@link io.quorate.node.metadata.ratis.RatisMetadataLog} explains
 * the design.
 */
@NullMarked
package io.quorate.node.metadata.ratis;

import org.jspecify.annotations.NullMarked;
