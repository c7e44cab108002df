/** The settings of controllers and workers: their declarations, sources and validation. */
@NullMarked
package io.quorate.server.config;

import org.jspecify.annotations.NullMarked;
