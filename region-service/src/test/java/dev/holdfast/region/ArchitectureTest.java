package dev.holdfast.region;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.platform.operation.CronSchedules;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.testing.ArchitectureRules;

@AnalyzeClasses(packages = "dev.holdfast.region", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("integration")
class ArchitectureTest {

    @ArchTest
    static final ArchRule coreImportsNoFeature = ArchitectureRules.CORE_IMPORTS_NO_FEATURE;

    /** RE2/J and JsonPath are allowed only to parse patterns in the same way as the observers that evaluate them. */
    private static final String[] PURE_PACKAGES = {
        "java..",
        "org.jspecify..",
        "com.google.re2j..",
        "com.jayway.jsonpath..",
        "jakarta.validation.constraints",
        "com.fasterxml.jackson.annotation",
        "dev.holdfast.api..",
        "dev.holdfast.model..",
        "dev.holdfast.region.model..",
        "dev.holdfast.region.declaration..",
        "dev.holdfast.region.safety.."
    };

    @ArchTest
    static final ArchRule validationAndSafetyArePure = classes()
            .that()
            .resideInAnyPackage("dev.holdfast.region.declaration", "dev.holdfast.region.safety")
            .should()
            // CronSchedules only parses text, and validation must accept exactly what the scheduler does.
            .onlyDependOnClassesThat(resideInAnyPackage(PURE_PACKAGES).or(equivalentTo(CronSchedules.class)));

    @ArchTest
    static final ArchRule synchronizationDecisionsArePure = noClasses()
            .that()
            .haveSimpleNameStartingWith("SynchronizationDecider")
            .or()
            .haveSimpleName("JoiningNode")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "java..", "org.jspecify..", "dev.holdfast.model..", "dev.holdfast.region.synchronization");

    @ArchTest
    static final ArchRule rolloutDecisionsArePure = classes()
            .that()
            .resideInAPackage("dev.holdfast.region.deployment.decision")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.jspecify..",
                    "dev.holdfast.model..",
                    "dev.holdfast.region.model..",
                    "dev.holdfast.platform.store",
                    "dev.holdfast.region.store",
                    "dev.holdfast.region.deployment.decision");

    @ArchTest
    static final ArchRule importsNoOtherService = ArchitectureRules.importsNoOtherServiceThan("region");

    @ArchTest
    static final ArchRule viewsExposeNoControllerState = ArchitectureRules.viewsDoNotExpose(
            PrimaryRecord.class,
            PrimaryState.class,
            ActiveFailover.class,
            MaintenanceTasks.class,
            HookRuns.class,
            HookRun.class,
            Instance.class,
            PodSet.class,
            Rollout.class,
            Deployment.class,
            Evacuation.class);

    @ArchTest
    static final ArchRule packagesHaveNoCycles = ArchitectureRules.NO_PACKAGE_CYCLES;

    @ArchTest
    static final ArchRule clocksRandomnessAndIdsAreInjected = ArchitectureRules.CLOCKS_RANDOMNESS_AND_IDS_ARE_INJECTED;
}
