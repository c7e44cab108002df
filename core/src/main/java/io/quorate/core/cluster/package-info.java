/** Cluster types shared by controllers and workers: members, configurations, log positions and the partition map. */
@NullMarked
package io.quorate.core.cluster;

import org.jspecify.annotations.NullMarked;
