/** Deploys releases to Kubernetes and observes their state. */
@NullMarked
package dev.holdfast.region.deployment.kubernetes;

import org.jspecify.annotations.NullMarked;
