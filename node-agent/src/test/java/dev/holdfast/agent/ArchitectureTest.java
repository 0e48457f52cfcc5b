package dev.holdfast.agent;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameStartingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.testing.ArchitectureRules;

@AnalyzeClasses(packages = "dev.holdfast.agent", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("integration")
class ArchitectureTest {

    @ArchTest
    static final ArchRule coreImportsNoFeature = ArchitectureRules.CORE_IMPORTS_NO_FEATURE;

    @ArchTest
    static final ArchRule backupsImportNoOtherFeature = ArchitectureRules.BACKUPS_IMPORT_NO_OTHER_FEATURE;

    @ArchTest
    static final ArchRule decidersHaveNoSideEffects = classes()
            .that(simpleName("CommandDecider")
                    .or(simpleName("AgentRecord"))
                    .or(simpleName("IsolationDecider"))
                    .or(simpleName("StandbyReplies"))
                    .or(simpleName("RepairDecider"))
                    .or(simpleName("InstanceDecider"))
                    .or(simpleName("ClockGap"))
                    .or(simpleName("RoleProbe"))
                    .or(simpleName("WalDivergence"))
                    .or(simpleName("TimelineHistory")))
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "io.github.resilience4j.core",
                    "java.lang..",
                    "java.time",
                    "java.util",
                    "java.util.function",
                    "java.util.stream",
                    "org.jspecify..",
                    "dev.holdfast.api..",
                    "dev.holdfast.model..",
                    "dev.holdfast.agent..");

    /** While the supervisor deleted a large database, every probe would report the agent as stuck. */
    @ArchTest
    static final ArchRule supervisorDeletesNoData = noClasses()
            .that(simpleName("PostgresSupervisor"))
            .should()
            .callMethodWhere(target(nameStartingWith("delete")));

    @ArchTest
    static final ArchRule agentDoesNotDependOnStore = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.holdfast.platform.store..", "dev.holdfast.platform.postgres..", "jakarta.persistence..");

    @ArchTest
    static final ArchRule importsNoOtherService = ArchitectureRules.importsNoOtherServiceThan("agent");

    @ArchTest
    static final ArchRule clocksRandomnessAndIdsAreInjected = ArchitectureRules.CLOCKS_RANDOMNESS_AND_IDS_ARE_INJECTED;

    @ArchTest
    static final ArchRule packagesAreNamedAfterFeatures = ArchitectureRules.PACKAGES_ARE_NAMED_BY_FEATURE;

    @ArchTest
    static final ArchRule configurationIsARecord = ArchitectureRules.CONFIGURATION_IS_A_RECORD;

    @ArchTest
    static final ArchRule doesNotUseStandardStreams = ArchitectureRules.NO_STANDARD_STREAMS;

    @ArchTest
    static final ArchRule packagesHaveNoCycles = ArchitectureRules.NO_PACKAGE_CYCLES;
}
