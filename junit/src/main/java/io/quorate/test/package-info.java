/** A JUnit extension that gives each test a cluster of real processes, and the means to break it. See {@link io.quorate.test.Quorate}. */
@NullMarked
package io.quorate.test;

import org.jspecify.annotations.NullMarked;
