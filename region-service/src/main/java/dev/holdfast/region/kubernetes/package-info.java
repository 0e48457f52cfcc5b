/** Deploys releases to Kubernetes and observes their state. */
@NullMarked
package dev.holdfast.region.kubernetes;

import org.jspecify.annotations.NullMarked;
