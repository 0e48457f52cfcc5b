/** Executes deployments: persists decisions, sends commands to hosts, and polls gateways for the results. */
@NullMarked
package dev.holdfast.region.runner;

import org.jspecify.annotations.NullMarked;
