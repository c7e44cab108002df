/** Backups and restores of real clusters, with a real S3 server. */
@NullMarked
package io.quorate.acceptance.backup;

import org.jspecify.annotations.NullMarked;
