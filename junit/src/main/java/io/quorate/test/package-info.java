/**
 * A JUnit extension that gives each test a cluster of real processes, with fault injection. See {@link
 * io.quorate.test.Quorate}.
 */
@NullMarked
package io.quorate.test;

import org.jspecify.annotations.NullMarked;
