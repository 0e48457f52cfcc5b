package dev.holdfast.health;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.testing.ArchitectureRules;

@AnalyzeClasses(packages = "dev.holdfast.health", importOptions = DoNotIncludeTests.class)
@ArchTag("integration")
class ArchitectureTest {

    @ArchTest
    static final ArchRule coreImportsNoFeature = ArchitectureRules.CORE_IMPORTS_NO_FEATURE;

    @ArchTest
    static final ArchRule decisionLogicIsPure = classes()
            .that()
            .resideInAnyPackage(
                    "dev.holdfast.health.verdict",
                    "dev.holdfast.health.opinion",
                    "dev.holdfast.health.isolation",
                    "dev.holdfast.health.alert.decision",
                    "dev.holdfast.health.dependency")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java.lang..",
                    "java.time..",
                    "java.util..",
                    "org.jspecify..",
                    "dev.holdfast.model..",
                    "dev.holdfast.health.verdict",
                    "dev.holdfast.health.opinion",
                    "dev.holdfast.health.isolation",
                    "dev.holdfast.health.alert.decision",
                    "dev.holdfast.health.dependency");

    @ArchTest
    static final ArchRule featuresHaveNoCycles =
            slices().matching("dev.holdfast.health.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule noOtherServiceIsImported = ArchitectureRules.importsNoOtherServiceThan("health");

    @ArchTest
    static final ArchRule clocksAndRandomnessAreInjected = ArchitectureRules.CLOCKS_RANDOMNESS_AND_IDS_ARE_INJECTED;

    @ArchTest
    static final ArchRule decidersAreStateless = classes()
            .that()
            .haveSimpleNameEndingWith("Decider")
            .or()
            .haveSimpleName("OpinionRule")
            .should()
            .haveOnlyFinalFields();
}
