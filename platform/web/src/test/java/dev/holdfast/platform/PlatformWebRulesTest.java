package dev.holdfast.platform;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.testing.HouseRules;

@AnalyzeClasses(packages = "dev.holdfast.platform", importOptions = HouseRules.MainClasses.class)
class PlatformWebRulesTest {
    @ArchTest
    static final ArchRule clocksAreInjected = HouseRules.TIME_CHANCE_AND_IDS_COME_FROM_OUTSIDE;

    @ArchTest
    static final ArchRule packagesNameFeatures = HouseRules.PACKAGES_NAME_FEATURES;

    @ArchTest
    static final ArchRule settingsAreRecords = HouseRules.CONFIGURATION_IS_A_RECORD;

    @ArchTest
    static final ArchRule noValueAnnotations = HouseRules.NO_VALUE_ANNOTATIONS;

    @ArchTest
    static final ArchRule noFieldInjection = HouseRules.NO_FIELD_INJECTION;

    @ArchTest
    static final ArchRule noStandardStreams = HouseRules.NOTHING_PRINTS;

    @ArchTest
    static final ArchRule noServiceImports = HouseRules.importsNoOtherServiceThan("platform");
}
