package dev.holdfast.failover.upgrade;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.failover.primary.PrimaryJournal;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PendingSpareWork;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.testing.ArchitectureRules;

@AnalyzeClasses(packages = "dev.holdfast.failover.upgrade", importOptions = ArchitectureRules.MainClasses.class)
class UpgradeArchitectureTest {

    @ArchTest
    static final ArchRule upgradeDecisionsHaveNoSideEffects = classes()
            .that()
            .resideInAPackage("dev.holdfast.failover.upgrade.decision")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.jspecify..",
                    "dev.holdfast.api.upgrade",
                    "dev.holdfast.platform.store.operation",
                    "dev.holdfast.model..",
                    "dev.holdfast.failover.upgrade.decision");
}
