package dev.holdfast.failover;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.failover.primary.PrimaryJournal;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PendingSpareWork;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.testing.ArchitectureRules;

@AnalyzeClasses(packages = "dev.holdfast", importOptions = ArchitectureRules.MainClasses.class)
@ArchTag("integration")
class ArchitectureTest {

    @ArchTest
    static final ArchRule coreImportsNoFeature = ArchitectureRules.CORE_IMPORTS_NO_FEATURE;

    @ArchTest
    static final ArchRule backupsImportNoOtherFeature = ArchitectureRules.BACKUPS_IMPORT_NO_OTHER_FEATURE;

    /** features/README.md describes these classes. */
    @ArchTest
    static final ArchRule featuresUseOnlyNamedPartsOfTheCore = noClasses()
            .that(ArchitectureRules.inFeature(""))
            .should()
            .dependOnClassesThat(
                    JavaClass.Predicates.resideInAPackage("dev.holdfast.failover..")
                            .and(DescribedPredicate.not(ArchitectureRules.inFeature("")))
                            .and(JavaClass.Predicates.resideOutsideOfPackages(
                                    "..agent", "..client", "..pooler", "..promotion.model"))
                            .and(
                                    DescribedPredicate.not(
                                            HasName.Predicates.nameMatching(
                                                    ".*\\.(FailoverCommands|PrimaryRequests|DataReplacement|OperationCommands|OperationSettings|ClockHistory)(\\$.*)?"))))
            .allowEmptyShould(true);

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
    static final ArchRule onlyTheDeciderChangesPrimaryRecords = noClasses()
            .that()
            .resideInAPackage("dev.holdfast.failover..")
            .and()
            .resideOutsideOfPackages(
                    "dev.holdfast.failover.promotion",
                    "dev.holdfast.failover.promotion.safety",
                    "dev.holdfast.failover.promotion.reconfiguration")
            .should()
            .accessTargetWhere(accessTo(PrimaryRecord.class, "<init>|initial|transitionTo|with.*"))
            .orShould()
            .dependOnClassesThat()
            .haveNameMatching(".*\\.PrimaryRecordBuilder")
            .because("a change outside the decider is missing from the state reference and the simulation");

    @ArchTest
    static final ArchRule onlyTransitionsChangePhaseAndFencingToken = noClasses()
            .that()
            .resideInAPackage("dev.holdfast.failover..")
            .and()
            .haveNameNotMatching(".*\\.(FailoverDecider|TransitionAction|InitialTransition|BootstrapDecision)")
            .should()
            .accessTargetWhere(accessTo(PrimaryRecord.class, "<init>|initial|transitionTo|withPhase|withFencingToken"))
            .orShould()
            .dependOnClassesThat()
            .haveNameMatching(".*\\.PrimaryRecordBuilder");

    @ArchTest
    static final ArchRule onlyThePrimaryJournalStoresPrimaryRecords = noClasses()
            .that()
            .resideInAPackage("dev.holdfast.failover..")
            .and()
            .doNotBelongToAnyOf(PrimaryJournal.class)
            .should()
            .accessTargetWhere(accessTo(ClusterPrimary.class, "<init>|with|withRecord"));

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
    static final ArchRule viewsExposeNoControllerState = ArchitectureRules.viewsDoNotExpose(
            PrimaryRecord.class,
            PrimaryState.class,
            ActiveFailover.class,
            MaintenanceTasks.class,
            HookRuns.class,
            HookRun.class,
            PendingSpareWork.class,
            Operation.class);

    @ArchTest
    static final ArchRule packagesHaveNoCycles = ArchitectureRules.NO_PACKAGE_CYCLES;

    /** Matches calls of, and references to, the methods and constructors of {@code owner} with these names. */
    private static DescribedPredicate<JavaAccess<?>> accessTo(Class<?> owner, String names) {
        return DescribedPredicate.describe(
                "the target is " + owner.getSimpleName() + "." + names,
                access -> access.getTargetOwner().isEquivalentTo(owner)
                        && access.getName().matches(names));
    }
}
