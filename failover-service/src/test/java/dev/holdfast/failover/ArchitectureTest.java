package dev.holdfast.failover;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.testing.ArchitectureRules;

@AnalyzeClasses(packages = "dev.holdfast", importOptions = ArchitectureRules.MainClasses.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule operationDecisionsHaveNoSideEffects = classes()
            .that()
            .resideInAPackage("dev.holdfast.failover.maintenance.decision..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.jspecify..",
                    // Converts parameters between records and maps.
                    "tools.jackson..",
                    "dev.holdfast.api..",
                    "dev.holdfast.platform.operation",
                    "dev.holdfast.platform.store.operation",
                    "dev.holdfast.model..",
                    "dev.holdfast.failover.maintenance.decision..");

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

    @ArchTest
    static final ArchRule promotionDecisionsHaveNoSideEffects = classes()
            .that()
            .resideInAPackage("dev.holdfast.failover.promotion..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..", "org.jspecify..", "dev.holdfast.model..", "dev.holdfast.failover.promotion..");

    @ArchTest
    static final ArchRule promotionDecisionsDoNotReadClock =
            ArchitectureRules.hasNoSideEffects("dev.holdfast.failover.promotion..");

    @ArchTest
    static final ArchRule publicationDecisionsHaveNoSideEffects =
            ArchitectureRules.hasNoSideEffects("dev.holdfast.failover.publication.decision..");

    @ArchTest
    static final ArchRule clocksRandomnessAndIdsAreInjected = ArchitectureRules.CLOCKS_RANDOMNESS_AND_IDS_ARE_INJECTED;

    @ArchTest
    static final ArchRule servicesNeverImportOneAnother = ArchitectureRules.importsNoOtherServiceThan("failover");

    @ArchTest
    static final ArchRule onlyConfigPackageDependsOnSettings = noClasses()
            .that()
            .resideInAPackage("dev.holdfast.failover..")
            .and()
            .resideOutsideOfPackage("..config..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.holdfast.failover.config..");

    @ArchTest
    static final ArchRule packagesHaveNoCycles = ArchitectureRules.NO_PACKAGE_CYCLES;
}
