package dev.holdfast.agent.config;

import dev.holdfast.agent.artifact.ArtifactStore;
import dev.holdfast.agent.artifact.HttpDownloader;
import dev.holdfast.agent.disk.StateDirectory;
import dev.holdfast.agent.instance.InstanceContext;
import dev.holdfast.agent.instance.InstanceLauncher;
import dev.holdfast.agent.instance.InstanceManager;
import dev.holdfast.agent.lease.BootClock;
import dev.holdfast.agent.supervision.ControlLoop;
import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.host.InstanceReport;
import dev.holdfast.model.deployment.HostId;
import dev.holdfast.platform.web.ProblemWriter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.MutuallyExclusiveConfigurationPropertiesException;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Configures the agent of an application host. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(AgentConfiguration.HOST)
@EnableConfigurationProperties(HostSettings.class)
@ComponentScan("dev.holdfast.agent.instance")
class HostConfiguration {

    /** Well below the one-second backoff before an instance that has exited is restarted. */
    private static final Duration RECONCILE_INTERVAL = Duration.ofMillis(200);

    /** Short enough that an instance that writes at full speed barely exceeds the size limit of its output file. */
    private static final Duration OUTPUT_INTERVAL = Duration.ofSeconds(1);

    /** Sufficient for state that is retained for a day. */
    private static final Duration PURGE_INTERVAL = Duration.ofMinutes(1);

    HostConfiguration(Environment environment) {
        MutuallyExclusiveConfigurationPropertiesException.throwIfMultipleNonNullValuesIn(settings -> {
            for (String name : List.of("host", "cluster", "node", "postgres.data-directory")) {
                settings.put("holdfast.agent." + name, environment.getProperty("holdfast.agent." + name));
            }
        });
    }

    @Bean
    FilterRegistrationBean<IdentityFilter> identityFilter(HostSettings settings, ProblemWriter problems) {
        return IdentityFilter.register(AgentAddress.HOST_HEADER, settings.host().toString(), problems);
    }

    @Bean
    HostId host(HostSettings settings) {
        return settings.host();
    }

    @Bean
    InstanceContext instanceContext(HostSettings settings) throws IOException {
        StateDirectory.initialize(settings.stateDirectory().toAbsolutePath());
        return new InstanceContext(
                new ArtifactStore(
                        subdirectory(settings, "artifacts"),
                        new HttpDownloader(settings.maximumArtifactSize().toBytes(), settings.downloadTimeout())),
                new InstanceLauncher(settings.runAs()),
                Clock.systemUTC(),
                System::nanoTime,
                new BootClock().bootId(),
                new LongAdder());
    }

    @Bean
    InstanceManager instanceManager(HostSettings settings, InstanceContext context) throws IOException {
        return new InstanceManager(subdirectory(settings, "instances"), context, settings.stopWithAgent());
    }

    private static Path subdirectory(HostSettings settings, String name) {
        return settings.stateDirectory().toAbsolutePath().normalize().resolve(name);
    }

    @Bean(initMethod = "start")
    ControlLoop instanceLoop(InstanceManager manager) {
        return new ControlLoop("instances", RECONCILE_INTERVAL, manager::reconcile);
    }

    /** This loop and the next have dedicated threads, because disks can be slow. */
    @Bean(initMethod = "start")
    ControlLoop outputLoop(InstanceManager manager) {
        return new ControlLoop("output", OUTPUT_INTERVAL, manager::rotateOutput);
    }

    @Bean(initMethod = "start")
    ControlLoop purgeLoop(InstanceManager manager) {
        return new ControlLoop("purge", PURGE_INTERVAL, manager::purge);
    }

    @Bean
    MeterBinder instanceMeters(InstanceManager manager, InstanceContext context) {
        return registry -> {
            for (InstanceReport.State state : InstanceReport.State.values()) {
                Gauge.builder("holdfast.agent.instances", manager, each -> each.count(state))
                        .description("Instances on this host, by state")
                        .tag("state", state.name().toLowerCase(Locale.ROOT))
                        .register(registry);
            }
            FunctionCounter.builder("holdfast.agent.instance.restarts", context.restarts(), LongAdder::sum)
                    .description("Restarts of instances whose process exited unexpectedly")
                    .register(registry);
        };
    }
}
