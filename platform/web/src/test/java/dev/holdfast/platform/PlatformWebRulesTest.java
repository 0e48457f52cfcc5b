package dev.holdfast.platform;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.testing.ArchitectureRules;

@AnalyzeClasses(packages = "dev.holdfast.platform", importOptions = ArchitectureRules.MainClasses.class)
@ArchTag("integration")
class PlatformWebRulesTest {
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
}
