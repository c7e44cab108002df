/** Backup and restore tests with real clusters and a real S3 server. */
@NullMarked
package io.quorate.acceptance.backup;

import org.jspecify.annotations.NullMarked;
