/**
 * What a worker keeps on disk: the write-ahead {@code log}, the {@code store} and {@code backup} files. They do not depend on
 * each other, and share only this package.
 */
@NullMarked
package io.quorate.storage;

import org.jspecify.annotations.NullMarked;
