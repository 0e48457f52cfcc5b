package dev.holdfast.platform;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.testing.ArchitectureRules;

@AnalyzeClasses(packages = "dev.holdfast.platform", importOptions = ArchitectureRules.MainClasses.class)
@ArchTag("integration")
class PlatformCoreRulesTest {

    @ArchTest
    static final ArchRule coreImportsNoFeature = ArchitectureRules.CORE_IMPORTS_NO_FEATURE;

    @ArchTest
    static final ArchRule clocksAreInjected = ArchitectureRules.CLOCKS_RANDOMNESS_AND_IDS_ARE_INJECTED;

    @ArchTest
    static final ArchRule packagesNameFeatures = ArchitectureRules.PACKAGES_ARE_NAMED_BY_FEATURE;

    @ArchTest
    static final ArchRule settingsAreRecords = ArchitectureRules.CONFIGURATION_IS_A_RECORD;

    @ArchTest
    static final ArchRule noValueAnnotations = ArchitectureRules.NO_VALUE_ANNOTATIONS;

    @ArchTest
    static final ArchRule noFieldInjection = ArchitectureRules.NO_FIELD_INJECTION;

    @ArchTest
    static final ArchRule noStandardStreams = ArchitectureRules.NO_STANDARD_STREAMS;

    @ArchTest
    static final ArchRule noServiceImports = ArchitectureRules.importsNoOtherServiceThan("platform");

    @ArchTest
    static final ArchRule postgresAdapterExposesOnlyItsConfiguration = classes()
            .that()
            .resideInAPackage("dev.holdfast.platform.postgres")
            .and()
            .areTopLevelClasses()
            .and()
            .doNotHaveSimpleName("PostgresStoreAutoConfiguration")
            .and()
            .doNotHaveSimpleName("StoreProperties")
            .should()
            .notBePublic();

    @ArchTest
    static final ArchRule noCycles = ArchitectureRules.NO_PACKAGE_CYCLES;
}
