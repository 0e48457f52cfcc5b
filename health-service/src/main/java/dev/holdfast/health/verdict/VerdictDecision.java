package dev.holdfast.health.verdict;

import dev.holdfast.model.health.NodeHealth;
import java.util.Optional;

/**
 * The result of evaluating the votes on a node.
 *
 * @param tally the votes
 * @param reason a description with the counts
 * @param change the new verdict, with the version of the one that it replaces; empty if the verdict is unchanged
 */
public record VerdictDecision(VoteTally tally, String reason, Optional<NodeHealth> change) {}
