/** The faults: {@link io.quorate.acceptance.torture.fault.Storm} makes one after the other, each until the cluster is whole. */
@NullMarked
package io.quorate.acceptance.torture.fault;

import org.jspecify.annotations.NullMarked;
