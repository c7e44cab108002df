/** What a release says about itself. The scripts beside this module's sources pack it. */
@NullMarked
package io.quorate.deploy;

import org.jspecify.annotations.NullMarked;
