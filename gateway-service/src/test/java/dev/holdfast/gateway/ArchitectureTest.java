package dev.holdfast.gateway;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.policy.Listeners;
import dev.holdfast.model.postgres.Digest;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterDependencies;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.testing.ArchitectureRules;

@AnalyzeClasses(packages = "dev.holdfast.gateway", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("integration")
class ArchitectureTest {

    @ArchTest
    static final ArchRule coreImportsNoFeature = ArchitectureRules.CORE_IMPORTS_NO_FEATURE;

    @ArchTest
    static final ArchRule routingAndRetryArePure = classes()
            .that()
            .resideInAnyPackage("dev.holdfast.gateway.routing", "dev.holdfast.gateway.balancing.retry")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.jspecify..",
                    "dev.holdfast.model..",
                    "dev.holdfast.api.feed",
                    "dev.holdfast.gateway.routing",
                    "dev.holdfast.gateway.balancing.retry");

    @ArchTest
    static final ArchRule deciderAndCandidatesArePure = classes()
            .that()
            .haveSimpleName("EjectionDecider")
            .or()
            .haveSimpleName("EjectedNodes")
            .or()
            .haveSimpleName("Candidates")
            .or()
            .haveSimpleName("WeightedRoundRobin")
            .or()
            .haveSimpleName("LeastRequest")
            .or()
            .haveSimpleName("ZoneAwareRouting")
            .or()
            .haveSimpleName("SlowStart")
            .or()
            .haveSimpleName("TierSelector")
            .or()
            .haveSimpleName("RegionOrder")
            .or()
            .haveSimpleName("RegionRanking")
            .or()
            .haveSimpleName("NodeConcurrencyLimit")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.jspecify..",
                    "dev.holdfast.model..",
                    "dev.holdfast.api.feed",
                    "dev.holdfast.gateway..");

    @ArchTest
    static final ArchRule tcpRoutesArePure = ArchitectureRules.hasNoSideEffects("dev.holdfast.gateway.tcp.route");

    @ArchTest
    static final ArchRule timeAndRandomnessAreInjected = ArchitectureRules.CLOCKS_RANDOMNESS_AND_IDS_ARE_INJECTED;

    @ArchTest
    static final ArchRule dataPlaneDoesNotDependOnControlPlane = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.holdfast.gateway.balancing..",
                    "dev.holdfast.gateway.client..",
                    "dev.holdfast.gateway.forwarding..",
                    "dev.holdfast.gateway.http..",
                    "dev.holdfast.gateway.routing..",
                    "dev.holdfast.gateway.tcp..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.holdfast.gateway.control..");

    /** The types of the model that gateways use whole. Everything else reaches them in the records of the feed. */
    private static final DescribedPredicate<JavaClass> VALUE_TYPES = resideInAnyPackage(
                    "dev.holdfast.model.id",
                    "dev.holdfast.model.network",
                    "dev.holdfast.model.secret",
                    "dev.holdfast.model.traffic")
            .or(belongToAnyOf(
                    AdminState.class,
                    AlertType.class,
                    ClusterDependencies.class,
                    Digest.class,
                    FailoverPhase.class,
                    FencingToken.class,
                    HealthStatus.class,
                    Hold.class,
                    Listeners.class,
                    NodePhase.class,
                    NodeRole.class,
                    ScheduledSwitchover.class));

    @ArchTest
    static final ArchRule usesNoStoredResource = noClasses()
            .should()
            .dependOnClassesThat(resideInAnyPackage("dev.holdfast.model..").and(not(VALUE_TYPES)))
            .because("gateways know only the records of the routing feed (ADR 58)");

    @ArchTest
    static final ArchRule doesNotDependOnOtherServices = ArchitectureRules.importsNoOtherServiceThan("gateway");

    @ArchTest
    static final ArchRule packagesHaveNoCycles = ArchitectureRules.NO_PACKAGE_CYCLES;
}
