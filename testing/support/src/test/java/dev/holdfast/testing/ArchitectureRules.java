package dev.holdfast.testing;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.conditions.ArchConditions.callConstructor;
import static com.tngtech.archunit.lang.conditions.ArchConditions.callMethodWhere;
import static com.tngtech.archunit.lang.conditions.ArchConditions.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The architecture rules for all modules. Each module has a test class that selects its packages and the rules that
 * apply; see {@code SharedModelRulesTest} for an example.
 */
public final class ArchitectureRules {

    private static final Set<String> SERVICES =
            Set.of("gateway", "health", "failover", "region", "agent", "quickstart");

    /**
     * The classes that may create clocks, randomness and IDs: {@code …Configuration} classes and {@code config}
     * packages.
     */
    public static final DescribedPredicate<JavaClass> WIRING = describe(
            "wiring",
            type -> type.getPackageName().endsWith(".config")
                    || type.getSimpleName().endsWith("Configuration"));

    /** Wall clocks, monotonic clocks, IDs, randomness and sleeping are injected, so that tests can control them. */
    public static final ArchRule CLOCKS_RANDOMNESS_AND_IDS_ARE_INJECTED = classes()
            .that(DescribedPredicate.not(WIRING))
            .should(not(callMethodWhere(describe(
                    "reads a clock, sleeps, or generates IDs or random numbers",
                    ArchitectureRules::isNondeterministic))))
            .andShould(not(callConstructor(Random.class)))
            .because("configuration classes inject InstantSource, a nano clock, an ID supplier and a seeded Random")
            .allowEmptyShould(true);

    /** Packages are named after features, not layers. */
    public static final ArchRule PACKAGES_ARE_NAMED_BY_FEATURE = noClasses()
            .should()
            .resideInAnyPackage(
                    "..util..",
                    "..utils..",
                    "..common..",
                    "..manager..",
                    "..impl..",
                    "..service..",
                    "..services..",
                    "..controller..",
                    "..controllers..",
                    "..repository..",
                    "..dto..",
                    "..helper..")
            .allowEmptyShould(true);

    /** Settings are bound to validated records. No class reads a property directly. */
    public static final ArchRule CONFIGURATION_IS_A_RECORD = classes()
            .that()
            .areAnnotatedWith(ConfigurationProperties.class)
            .should()
            .beRecords()
            .allowEmptyShould(true);

    public static final ArchRule NO_VALUE_ANNOTATIONS = noClasses()
            .should()
            .dependOnClassesThat()
            .areAssignableTo(Value.class)
            .because("configuration is a validated record")
            .allowEmptyShould(true);

    /** Beans are injected through constructors. */
    public static final ArchRule NO_FIELD_INJECTION =
            com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_USE_FIELD_INJECTION.allowEmptyShould(
                    true);

    public static final ArchRule NO_STANDARD_STREAMS =
            com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_ACCESS_STANDARD_STREAMS.allowEmptyShould(
                    true);

    /** Dependencies form no cycle, neither between packages nor between the top-level packages with their contents. */
    public static final ArchRule NO_PACKAGE_CYCLES = CompositeArchRule.of(
                    slices().matching("dev.holdfast.(**)").should().beFreeOfCycles())
            .and(slices().matching("dev.holdfast.(*).(*)..").should().beFreeOfCycles());

    /** No class in {@code features/} is used by one outside it. */
    public static final ArchRule CORE_IMPORTS_NO_FEATURE =
            noClasses().that(DescribedPredicate.not(inFeature(""))).should().dependOnClassesThat(inFeature(""));

    /** The other features use backups, so backups must not use them. */
    public static final ArchRule BACKUPS_IMPORT_NO_OTHER_FEATURE = noClasses()
            .that(inFeature("backup"))
            .should()
            .dependOnClassesThat(inFeature("").and(DescribedPredicate.not(inFeature("backup"))))
            .allowEmptyShould(true);

    private ArchitectureRules() {}

    /** Matches the production classes of one feature, or of all if the name is empty. */
    public static DescribedPredicate<JavaClass> inFeature(String name) {
        Set<String> packages = SourceTree.all().stream()
                .filter(tree -> tree.directory().startsWith(SourceTree.FEATURES.resolve(name)))
                .flatMap(tree ->
                        tree.files("main/java").stream().map(tree.directory().resolve("main/java")::relativize))
                .map(file -> String.valueOf(file.getParent()).replace('/', '.'))
                .collect(Collectors.toSet());
        return describe("are in features/" + name, type -> packages.contains(type.getPackageName()));
    }

    /** Services share only {@code shared-model} and the platform, and communicate over HTTP. */
    public static ArchRule importsNoOtherServiceThan(String own) {
        String[] others = SERVICES.stream()
                .filter(service -> !service.equals(own))
                .map(service -> "dev.holdfast." + service + "..")
                .toArray(String[]::new);
        return noClasses()
                .should()
                .dependOnClassesThat(resideInAnyPackage(others))
                .because("services never import one another")
                .allowEmptyShould(true);
    }

    /** Requires decision logic to be pure: no logging, clocks, I/O, Spring or threads. */
    public static ArchRule hasNoSideEffects(String... packages) {
        return noClasses()
                .that()
                .resideInAnyPackage(packages)
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "org.springframework..",
                                "org.slf4j..",
                                "jakarta.persistence..",
                                "dev.holdfast.platform..",
                                "java.io..",
                                "java.net..",
                                "java.net.http..",
                                "java.nio..",
                                "java.sql..",
                                "java.util.concurrent..",
                                "reactor..",
                                "io.netty..")
                        .and(DescribedPredicate.not(equivalentTo(InetAddress.class))))
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(InstantSource.class)
                .orShould()
                .callMethod(
                        InetAddress.class,
                        "getByName",
                        String.class) // An address is a plain value unless it is resolved.
                .orShould()
                .callMethod(InetAddress.class, "getAllByName", String.class)
                .because("decision logic is pure: every input, including the current time, is passed as an argument");
    }

    /**
     * Requires that no class named {@code …View} contains, at any depth, one of these classes or a record nested in one.
     * Enums can be shared, because they are vocabulary and not state.
     */
    public static ArchRule viewsDoNotExpose(Class<?>... controllerState) {
        Set<String> hidden = Stream.of(controllerState).map(Class::getName).collect(Collectors.toSet());
        return classes()
                .that()
                .haveSimpleNameEndingWith("View")
                .and()
                .areRecords()
                .should(new ArchCondition<>("not expose the state of a controller") {
                    @Override
                    public void check(JavaClass view, ConditionEvents events) {
                        Set<Class<?>> contained = new HashSet<>();
                        collectRecords(view.reflect(), contained);
                        contained.stream()
                                .filter(type ->
                                        hidden.contains(type.getNestHost().getName()))
                                .forEach(type -> events.add(SimpleConditionEvent.violated(
                                        view, view.getName() + " exposes " + type.getName())));
                    }
                });
    }

    private static void collectRecords(Type type, Set<Class<?>> found) {
        if (type instanceof ParameterizedType generic) {
            collectRecords(generic.getRawType(), found);
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> collectRecords(argument, found));
        } else if (type instanceof Class<?> record && record.isRecord() && found.add(record)) {
            Stream.of(record.getRecordComponents()).forEach(field -> collectRecords(field.getGenericType(), found));
        }
    }

    private static boolean isNondeterministic(JavaMethodCall call) {
        String owner = call.getTargetOwner().getName();
        String method = call.getTarget().getName();
        boolean withoutArguments = call.getTarget().getRawParameterTypes().isEmpty();
        return switch (method) {
            case "now" ->
                withoutArguments
                        && Set.of(
                                        Instant.class.getName(),
                                        LocalDate.class.getName(),
                                        LocalDateTime.class.getName(),
                                        OffsetDateTime.class.getName(),
                                        ZonedDateTime.class.getName())
                                .contains(owner);
            case "nanoTime", "currentTimeMillis" -> owner.equals(System.class.getName());
            case "randomUUID" -> owner.equals(UUID.class.getName());
            case "sleep" -> owner.equals(Thread.class.getName());
            case "systemUTC", "systemDefaultZone" -> owner.equals(Clock.class.getName());
            case "random" -> owner.equals(Math.class.getName());
            default -> false;
        };
    }

    /** Excludes test classes, including those in JAR files. */
    public static final class MainClasses implements ImportOption {

        @Override
        public boolean includes(Location location) {
            return !location.contains("/test-classes/") && !location.contains("-tests.jar");
        }
    }
}
