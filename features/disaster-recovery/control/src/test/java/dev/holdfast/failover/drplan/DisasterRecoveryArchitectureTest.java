package dev.holdfast.failover.drplan;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.testing.ArchitectureRules;

@AnalyzeClasses(
        packages = {"dev.holdfast.failover.drplan", "dev.holdfast.failover.drill"},
        importOptions = ArchitectureRules.MainClasses.class)
@ArchTag("integration")
class DisasterRecoveryArchitectureTest {

    @ArchTest
    static final ArchRule planAndDrillDecisionsHaveNoSideEffects = classes()
            .that()
            .resideInAnyPackage("dev.holdfast.failover.drplan.decision", "dev.holdfast.failover.drill.decision")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.jspecify..",
                    "..jackson..",
                    // The result type of CronSchedules.
                    "org.springframework.scheduling.support",
                    "dev.holdfast.api..",
                    "dev.holdfast.platform.operation",
                    "dev.holdfast.platform.store..",
                    "dev.holdfast..model..",
                    "dev.holdfast.failover.drplan.decision",
                    "dev.holdfast.failover.drill.decision");
}
