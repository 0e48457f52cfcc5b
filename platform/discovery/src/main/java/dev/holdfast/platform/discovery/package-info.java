/** Discovers service replicas and gateways through Spring Cloud, and configures ConfigMap import. See ADR 37. */
@NullMarked
package dev.holdfast.platform.discovery;

import org.jspecify.annotations.NullMarked;
