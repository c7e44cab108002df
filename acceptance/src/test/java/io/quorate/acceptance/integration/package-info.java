/** Integration tests with third-party programs, Kubernetes manifests and multiple regions. */
@NullMarked
package io.quorate.acceptance.integration;

import org.jspecify.annotations.NullMarked;
