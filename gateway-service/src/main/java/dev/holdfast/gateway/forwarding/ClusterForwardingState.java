package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.balancing.ClusterLoadBalancer;
import dev.holdfast.gateway.overload.AdmissionController;
import dev.holdfast.gateway.retry.HedgeDelayEstimator;
import dev.holdfast.gateway.retry.RetryBudget;

/** The forwarding state that all requests to one cluster share. */
record ClusterForwardingState(
        ClusterLoadBalancer balancer,
        RetryBudget budget,
        HedgeDelayEstimator hedgeDelayEstimator,
        AdmissionController admission) {}
