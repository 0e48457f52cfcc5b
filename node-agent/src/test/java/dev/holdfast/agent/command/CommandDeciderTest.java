package dev.holdfast.agent.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandAction.FenceMode;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.PostgresRole;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CommandDeciderTest {

    private static final ClusterId CLUSTER = new ClusterId("orders");

    private static final NodeId NODE = new NodeId("db-1");

    private static final NodeId OTHER = new NodeId("db-2");

    private static final CommandAction FOLLOW = new CommandAction.Follow(OTHER, new Endpoint("db-2", 5432));

    private static final CommandAction CLONE =
            new CommandAction.Reinitialize(OTHER, new Endpoint("db-2", 5432), Optional.empty());

    private static final SyncQuorum QUORUM = new SyncQuorum(1, Set.of(OTHER));

    private static final CommandAction PROMOTE = new CommandAction.Promote(QUORUM);

    private static final CommandAction DETACH = new CommandAction.Detach();

    private static final CommandAction FENCE = new CommandAction.Fence(FenceMode.FAST);

    private static final CommandAction RESUME = new CommandAction.Resume();

    private static final CommandAction SYNCHRONIZE = new CommandAction.Synchronize(QUORUM);

    private static final CommandAction VERIFY = new CommandAction.Verify();

    private static final CommandAction LEASE = new CommandAction.Lease("one", Duration.ofSeconds(10));

    private static final AgentRecord EMPTY = AgentRecord.empty(CLUSTER, NODE);

    @Test
    void rejectsStaleTokenAndReportsBothTokens() {
        AgentRecord record = done(EMPTY, command(5, 7, FOLLOW));

        for (CommandAction action : new CommandAction[] {FENCE, FOLLOW, PROMOTE, RESUME}) {
            for (FencingToken token : new FencingToken[] {new FencingToken(5, 6), new FencingToken(4, 9)}) {
                CommandDecision.Rejected rejected =
                        (CommandDecision.Rejected) decide(record, new AgentCommand(CLUSTER, NODE, token, action));
                assertThat(rejected.code()).isEqualTo(ProblemCode.STALE_COMMAND);
                assertThat(rejected.reason())
                        .contains("step " + token.step() + " of epoch " + token.epoch(), "step 7 of epoch 5");
            }
        }
    }

    @Test
    void rejectsCommandForAnotherNode() {
        AgentCommand command = new AgentCommand(CLUSTER, OTHER, new FencingToken(1, 1), DETACH);

        assertThat(decide(EMPTY, command))
                .isInstanceOfSatisfying(
                        CommandDecision.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(ProblemCode.WRONG_NODE));
    }

    @Test
    void repeatingCompletedCommandLeavesRecordUnchanged() {
        AgentCommand detach = command(2, 1, DETACH);
        AgentRecord record = done(EMPTY, detach);

        assertThat(accepted(record, detach)).isEqualTo(record);
    }

    @Test
    void retriesFailedCommand() {
        AgentCommand follow = command(2, 1, FOLLOW);
        AgentRecord failed = accepted(EMPTY, follow)
                .withResponse(follow, CommandResponse.of(follow, CommandOutcome.FAILED, "no network"));

        assertThat(accepted(failed, follow).last().orElseThrow().response().outcome())
                .isEqualTo(CommandOutcome.IN_PROGRESS);
    }

    @Test
    void acceptsSeveralCommandsWithSameToken() {
        AgentRecord primary = done(EMPTY, command(1, 1, new CommandAction.Create()));
        AgentRecord resumed = done(primary, command(2, 4, RESUME));

        assertThat(done(resumed, command(2, 4, SYNCHRONIZE))
                        .assignment()
                        .orElseThrow()
                        .synchronous())
                .contains(QUORUM);
    }

    @Test
    void recognizesPromotionThatCompletedDespiteFailure() {
        AgentCommand promote = command(3, 1, PROMOTE);
        AgentRecord failed = accepted(done(EMPTY, command(3, 1, DETACH)), promote)
                .withResponse(promote, CommandResponse.of(promote, CommandOutcome.FAILED, "cannot create a slot"));

        AgentRecord synchronizedRecord = done(failed, command(3, 2, SYNCHRONIZE));
        assertThat(synchronizedRecord.servesAsPrimary()).isTrue();
        assertThat(synchronizedRecord.mayBePromoted()).isFalse();

        AgentCommand verify = command(3, 2, VERIFY);
        AgentRecord verified = CommandDecider.recordAfterExecution(
                accepted(failed, verify), verify, Optional.of(PostgresRole.PRIMARY));
        assertThat(verified.servesAsPrimary()).isTrue();
        assertThat(verified.assignment().orElseThrow().synchronous()).contains(QUORUM);
    }

    @Test
    void repeatWithHigherStepJoinsRunningCommand() {
        AgentCommand clone = command(2, 1, CLONE);
        AgentRecord record = accepted(EMPTY, clone);

        CommandDecision joined = CommandDecider.decide(record, Optional.of(clone), command(2, 5, CLONE));

        assertThat(joined).isInstanceOfSatisfying(CommandDecision.Joined.class, verdict -> {
            assertThat(verdict.next().accepted()).isEqualTo(new FencingToken(2, 5));
            assertThat(verdict.next().isLast(command(2, 5, CLONE))).isTrue();
        });
        assertThat(CommandDecider.decide(record, Optional.of(clone), command(3, 5, CLONE)))
                .isInstanceOf(CommandDecision.Accepted.class);
    }

    @Test
    void verificationJoinsOnlyWithSameToken() {
        AgentRecord primary = done(EMPTY, command(1, 1, new CommandAction.Create()));
        AgentCommand verify = command(1, 2, VERIFY);
        AgentRecord record = accepted(primary, verify);

        assertThat(CommandDecider.decide(record, Optional.of(verify), verify))
                .isInstanceOf(CommandDecision.Joined.class);
        assertThat(CommandDecider.decide(record, Optional.of(verify), command(1, 3, VERIFY)))
                .isInstanceOf(CommandDecision.Rejected.class);
    }

    @Test
    void promotesOnlyStandbyDetachedInSameEpoch() {
        AgentRecord detached = done(EMPTY, command(2, 1, DETACH));

        assertThat(decide(detached, command(2, 2, PROMOTE))).isInstanceOf(CommandDecision.Accepted.class);
        assertThat(decide(detached, command(3, 2, PROMOTE))).isInstanceOf(CommandDecision.Declined.class);
        assertThat(decide(EMPTY, command(2, 2, PROMOTE))).isInstanceOf(CommandDecision.Declined.class);
        assertThat(decide(done(detached, command(2, 2, FOLLOW)), command(2, 3, PROMOTE)))
                .isInstanceOf(CommandDecision.Declined.class);
        assertThat(decide(done(detached, command(2, 2, FENCE)), command(2, 3, PROMOTE)))
                .isInstanceOf(CommandDecision.Declined.class);
        assertThat(decide(accepted(EMPTY, command(2, 1, DETACH)), command(2, 2, PROMOTE)))
                .as("the detach command has not completed")
                .isInstanceOf(CommandDecision.Declined.class);
    }

    @Test
    void recordsTokenOfDeclinedCommand() {
        AgentRecord primary = done(EMPTY, command(1, 1, new CommandAction.Create()));

        CommandDecision.Declined declined = (CommandDecision.Declined) decide(primary, command(2, 3, DETACH));

        assertThat(declined.next().accepted()).isEqualTo(new FencingToken(2, 3));
        assertThat(declined.next().servesAsPrimary()).isTrue();
        assertThat(declined.next().last().orElseThrow().response().outcome()).isEqualTo(CommandOutcome.FAILED);
    }

    @Test
    void isNotPrimaryUntilPromotionCompletes() {
        AgentCommand promote = command(2, 2, PROMOTE);
        AgentRecord accepted = accepted(done(EMPTY, command(2, 1, DETACH)), promote);

        assertThat(accepted.servesAsPrimary()).isFalse();
        assertThat(accepted.countsAsDetached()).isFalse();
        AgentRecord promoted =
                CommandDecider.recordAfterExecution(accepted, promote, Optional.of(PostgresRole.PRIMARY));
        assertThat(promoted.servesAsPrimary()).isTrue();
        assertThat(decide(promoted, command(2, 3, PROMOTE))).isInstanceOf(CommandDecision.Accepted.class);
        assertThat(decide(promoted, command(3, 3, PROMOTE))).isInstanceOf(CommandDecision.Declined.class);
    }

    @Test
    void promotionStaysPendingUntilAnotherCommandCompletes() {
        AgentRecord promoting = accepted(done(EMPTY, command(2, 1, DETACH)), command(2, 2, PROMOTE));

        AgentRecord detaching = accepted(promoting, command(3, 2, DETACH));

        assertThat(detaching.mayBePromoted()).isTrue();
        assertThat(done(promoting, command(3, 2, DETACH)).mayBePromoted()).isFalse();
        assertThat(done(promoting, command(3, 2, DETACH)).countsAsDetached()).isTrue();
        assertThat(accepted(promoting, command(3, 2, FOLLOW)).mayBePromoted()).isTrue();
        assertThat(done(promoting, command(3, 2, FOLLOW)).mayBePromoted()).isFalse();
    }

    @Test
    void resumeAdoptsUnobservedPromotion() {
        AgentRecord promoting = accepted(done(EMPTY, command(2, 1, DETACH)), command(2, 2, PROMOTE));
        AgentCommand resume = command(3, 2, RESUME);

        AgentRecord primary = CommandDecider.recordAfterExecution(
                accepted(promoting, resume), resume, Optional.of(PostgresRole.PRIMARY));

        assertThat(primary.servesAsPrimary()).isTrue();
        assertThat(primary.assignment().orElseThrow().synchronous()).contains(QUORUM);
    }

    @Test
    void losesPrimaryRoleWhenFollowIsAccepted() {
        AgentRecord primary = done(EMPTY, command(1, 1, new CommandAction.Create()));

        assertThat(primary.servesAsPrimary()).isTrue();
        assertThat(accepted(primary, command(2, 2, FOLLOW)).servesAsPrimary()).isFalse();
        assertThat(accepted(primary, command(2, 2, CLONE)).servesAsPrimary()).isFalse();
    }

    @Test
    void neverFollowsItself() {
        CommandAction itself = new CommandAction.Follow(NODE, new Endpoint("db-1", 5432));

        assertThat(decide(EMPTY, command(2, 2, itself))).isInstanceOf(CommandDecision.Declined.class);
    }

    @Test
    void staysFencedUntilResumeOrFollow() {
        AgentRecord primary = done(EMPTY, command(1, 1, new CommandAction.Create()));
        AgentRecord fenced = done(primary, command(2, 2, FENCE));

        assertThat(fenced.fenced()).isPresent();
        assertThat(decide(fenced, command(2, 3, SYNCHRONIZE))).isInstanceOf(CommandDecision.Declined.class);
        assertThat(accepted(fenced, command(2, 3, RESUME)).fenced()).isEmpty();
        assertThat(accepted(fenced, command(2, 3, FOLLOW)).fenced()).isEmpty();
    }

    @Test
    void laterEpochFenceOrRoleChangeSupersedesRunningCommand() {
        AgentCommand clone = command(2, 1, FOLLOW);
        AgentRecord record = accepted(EMPTY, clone);

        assertThat(CommandDecider.decide(record, Optional.of(clone), command(2, 2, RESUME)))
                .isInstanceOfSatisfying(
                        CommandDecision.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(ProblemCode.COMMAND_IN_PROGRESS));
        assertThat(CommandDecider.decide(record, Optional.of(clone), command(2, 1, DETACH)))
                .isInstanceOf(CommandDecision.Rejected.class);
        assertThat(CommandDecider.decide(record, Optional.of(clone), command(2, 2, DETACH)))
                .isInstanceOf(CommandDecision.Accepted.class);
        assertThat(CommandDecider.decide(record, Optional.of(clone), command(2, 1, FENCE)))
                .isInstanceOf(CommandDecision.Accepted.class);
        assertThat(CommandDecider.decide(record, Optional.of(clone), command(3, 1, DETACH)))
                .isInstanceOf(CommandDecision.Accepted.class);
    }

    @Test
    void quorumChangeSupersedesCommandWaitingForStandbys() {
        AgentRecord primary = done(EMPTY, command(1, 1, new CommandAction.Create()));
        for (CommandAction waiting : new CommandAction[] {RESUME, VERIFY}) {
            AgentCommand current = command(1, 2, waiting);
            AgentRecord record = accepted(primary, current);

            assertThat(CommandDecider.decide(record, Optional.of(current), command(1, 2, SYNCHRONIZE)))
                    .isInstanceOf(CommandDecision.Accepted.class);
        }
    }

    @Test
    void leaseIsAcquiredConcurrentlyAndOutlivesItsEpoch() {
        AgentRecord primary = done(EMPTY, command(1, 1, new CommandAction.Create()));
        AgentCommand resume = command(1, 2, RESUME);
        AgentRecord resuming = accepted(primary, resume);

        CommandDecision.Immediate acquired =
                (CommandDecision.Immediate) CommandDecider.decide(resuming, Optional.of(resume), command(1, 3, LEASE));
        assertThat(acquired.next().needsLease()).isTrue();
        assertThat(acquired.next().accepted()).isEqualTo(new FencingToken(1, 3));
        assertThat(acquired.next().last()).isEqualTo(resuming.last());

        AgentRecord later = ((CommandDecision.Immediate) decide(acquired.next(), command(2, 4, LEASE))).next();
        assertThat(later.leasedIn()).contains(1L);
        AgentRecord released =
                ((CommandDecision.Immediate) decide(later, command(2, 5, new CommandAction.Release()))).next();
        assertThat(released.leasedIn()).isEmpty();
    }

    @Test
    void standbyAcquiresLeaseOnlyWhenDetachedAndLosesItOnRoleChange() {
        AgentRecord standby = done(EMPTY, command(1, 1, FOLLOW));
        assertThat(decide(standby, command(2, 2, LEASE))).isInstanceOf(CommandDecision.Declined.class);
        assertThat(decide(standby, command(2, 2, new CommandAction.Release())))
                .isInstanceOf(CommandDecision.Declined.class);

        AgentRecord detached = done(standby, command(2, 2, DETACH));
        assertThat(decide(detached, command(3, 3, LEASE))).isInstanceOf(CommandDecision.Declined.class);
        AgentRecord candidate = ((CommandDecision.Immediate) decide(detached, command(2, 3, LEASE))).next();
        assertThat(candidate.leasedIn()).contains(2L);
        assertThat(candidate.needsLease()).isFalse();
        assertThat(accepted(candidate, command(2, 4, PROMOTE)).needsLease()).isTrue();
        for (CommandAction other : new CommandAction[] {FOLLOW, CLONE, DETACH}) {
            assertThat(accepted(candidate, command(3, 5, other)).leasedIn()).isEmpty();
        }
    }

    @Test
    void candidateThatMayBePromotedKeepsLeaseUntilItIsDetachedOrStopped() {
        AgentRecord detached = done(done(EMPTY, command(1, 1, FOLLOW)), command(2, 2, DETACH));
        AgentRecord candidate = ((CommandDecision.Immediate) decide(detached, command(2, 3, LEASE))).next();
        AgentRecord promoting = accepted(candidate, command(2, 4, PROMOTE));
        AgentCommand detach = command(3, 5, DETACH);

        assertThat(accepted(promoting, detach).needsLease()).isTrue();
        assertThat(accepted(accepted(promoting, detach), command(3, 6, DETACH)).needsLease())
                .isTrue();
        assertThat(accepted(promoting.withFence("requested"), detach).needsLease())
                .isTrue();
        assertThat(done(promoting, detach).leasedIn()).isEmpty();
        assertThat(accepted(promoting.withFence(AgentRecord.Fenced.LEASE_EXPIRED), detach)
                        .leasedIn())
                .isEmpty();
    }

    @Test
    void repeatedDetachKeepsLeaseThatWasAcquiredMeanwhile() {
        AgentCommand detach = command(2, 2, DETACH);
        AgentRecord repeating = accepted(done(done(EMPTY, command(1, 1, FOLLOW)), detach), detach);
        AgentRecord candidate = ((CommandDecision.Immediate) decide(repeating, command(2, 3, LEASE))).next();

        assertThat(CommandDecider.recordAfterExecution(candidate, detach, Optional.of(PostgresRole.STANDBY))
                        .leasedIn())
                .contains(2L);
    }

    static AgentCommand command(long epoch, long step, CommandAction action) {
        return new AgentCommand(CLUSTER, NODE, new FencingToken(epoch, step), action);
    }

    private static CommandDecision decide(AgentRecord record, AgentCommand command) {
        return CommandDecider.decide(record, Optional.empty(), command);
    }

    private static AgentRecord accepted(AgentRecord record, AgentCommand command) {
        return ((CommandDecision.Accepted) decide(record, command)).next();
    }

    private static AgentRecord done(AgentRecord record, AgentCommand command) {
        return CommandDecider.recordAfterExecution(
                accepted(record, command)
                        .withResponse(command, CommandResponse.of(command, CommandOutcome.DONE, "done")),
                command,
                Optional.empty());
    }
}
