/** The settings of controllers and workers: their declarations, sources and validation. */
@NullMarked
package io.quorate.node.config;

import org.jspecify.annotations.NullMarked;
