/**
 * Backup and restore scheduling. Every second the active controller derives each worker's request from the reports so
 * far, so a lost message is simply sent again.
 */
@NullMarked
package io.quorate.core.controller.backup;

import org.jspecify.annotations.NullMarked;
