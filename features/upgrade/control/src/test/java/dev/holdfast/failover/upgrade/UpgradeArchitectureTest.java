package dev.holdfast.failover.upgrade;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.testing.ArchitectureRules;

@AnalyzeClasses(packages = "dev.holdfast.failover.upgrade", importOptions = ArchitectureRules.MainClasses.class)
@ArchTag("integration")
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
