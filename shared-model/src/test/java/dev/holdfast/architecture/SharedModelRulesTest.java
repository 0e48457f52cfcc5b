package dev.holdfast.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.testing.ArchitectureRules;

@AnalyzeClasses(packages = "dev.holdfast", importOptions = ArchitectureRules.MainClasses.class)
@ArchTag("integration")
class SharedModelRulesTest {

    @ArchTest
    static final ArchRule coreImportsNoFeature = ArchitectureRules.CORE_IMPORTS_NO_FEATURE;

    @ArchTest
    static final ArchRule time = ArchitectureRules.CLOCKS_RANDOMNESS_AND_IDS_ARE_INJECTED;

    @ArchTest
    static final ArchRule features = ArchitectureRules.PACKAGES_ARE_NAMED_BY_FEATURE;

    @ArchTest
    static final ArchRule records = ArchitectureRules.CONFIGURATION_IS_A_RECORD;

    @ArchTest
    static final ArchRule noValues = ArchitectureRules.NO_VALUE_ANNOTATIONS;

    @ArchTest
    static final ArchRule constructors = ArchitectureRules.NO_FIELD_INJECTION;

    @ArchTest
    static final ArchRule noStandardStreams = ArchitectureRules.NO_STANDARD_STREAMS;

    @ArchTest
    static final ArchRule noService = ArchitectureRules.importsNoOtherServiceThan("shared");

    @ArchTest
    static final ArchRule theDomainIsPure = ArchitectureRules.hasNoSideEffects(
            "dev.holdfast.model.id",
            "dev.holdfast.model.network",
            "dev.holdfast.model.check",
            "dev.holdfast.model.topology",
            "dev.holdfast.model.traffic",
            "dev.holdfast.model.health",
            "dev.holdfast.model.journal",
            "dev.holdfast.model.routing");

    @ArchTest
    static final ArchRule domainDoesNotDependOnApiOrStore = noClasses()
            .that()
            .resideInAPackage("dev.holdfast.model..")
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                    "dev.holdfast.api..",
                    "org.springframework..",
                    "jakarta.persistence..",
                    "org.hibernate.annotations..",
                    "tools.jackson.."));

    @ArchTest
    static final ArchRule apiDoesNotDependOnStoreOrSpringRuntime = noClasses()
            .that()
            .resideInAPackage("dev.holdfast.api..")
            .and(DescribedPredicate.not(ArchitectureRules.WIRING))
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                    "jakarta.persistence..",
                    "org.hibernate.annotations..",
                    "org.springframework.data..",
                    "org.springframework.beans..",
                    "org.springframework.context..",
                    "org.springframework.jdbc..",
                    "org.springframework.orm..",
                    "org.springframework.security..",
                    "org.springframework.transaction.."));

    /** Jackson would serialize a getter as an extra field, which strict readers reject. */
    @ArchTest
    static final ArchRule recordsHaveNoGetterStyleMethods = noMethods()
            .that()
            .areDeclaredInClassesThat(resideInAnyPackage("dev.holdfast.api..", "dev.holdfast.model..")
                    .and(DescribedPredicate.describe("are records", JavaClass::isRecord)))
            .and()
            .areNotStatic()
            .and(DescribedPredicate.<JavaMethod>describe(
                    "have no parameters",
                    method -> method.getRawParameterTypes().isEmpty()))
            .should()
            .haveNameMatching("(is|get)[A-Z].*");

    @ArchTest
    static final ArchRule noCycles = ArchitectureRules.NO_PACKAGE_CYCLES;
}
