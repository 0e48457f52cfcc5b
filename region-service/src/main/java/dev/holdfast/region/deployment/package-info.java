/** Executes deployments: persists decisions, sends commands to hosts, and polls gateways for the results. */
@NullMarked
package dev.holdfast.region.deployment;

import org.jspecify.annotations.NullMarked;
