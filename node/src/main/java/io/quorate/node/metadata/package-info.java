/**
 * The controllers' metadata log. This package has its settings and limits, {@code disk} has its files, and {@code
 * ratis} replicates it.
 */
@NullMarked
package io.quorate.node.metadata;

import org.jspecify.annotations.NullMarked;
