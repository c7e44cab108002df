/** The node processes of a torture run, and the cluster status reported by their controllers. */
@NullMarked
package io.quorate.acceptance.torture.cluster;

import org.jspecify.annotations.NullMarked;
