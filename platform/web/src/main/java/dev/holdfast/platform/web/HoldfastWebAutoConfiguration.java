package dev.holdfast.platform.web;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.version.Version;
import dev.holdfast.platform.client.ServiceAddresses;
import dev.holdfast.platform.openapi.OpenApiConfiguration;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Clock;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.http.converter.autoconfigure.ServerHttpMessageConvertersCustomizer;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration;
import org.springframework.boot.servlet.filter.OrderedFilter;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.MediaType;
import org.springframework.http.converter.yaml.JacksonYamlHttpMessageConverter;
import org.springframework.web.servlet.DispatcherServlet;

/** The common configuration of all Spring MVC services. */
@AutoConfiguration(before = ServletWebSecurityAutoConfiguration.class)
@ConditionalOnClass(DispatcherServlet.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@EnableConfigurationProperties(ServiceAddresses.class)
@Import({
    SecurityConfiguration.class,
    ProblemAdvice.class,
    ProblemWriter.class,
    RequestConfiguration.class,
    OpenApiConfiguration.class,
    OpenApiCustomizers.class
})
public class HoldfastWebAutoConfiguration {

    /** The registered YAML media type and two legacy types. */
    private static final List<MediaType> YAML_TYPES = List.of(
            MediaType.APPLICATION_YAML,
            MediaType.parseMediaType("application/x-yaml"),
            MediaType.parseMediaType("text/yaml"));

    @Bean
    JsonMapperBuilderCustomizer strictDocuments() {
        return HoldfastJson::configure;
    }

    @Bean
    ServerHttpMessageConvertersCustomizer yamlDocuments() {
        JacksonYamlHttpMessageConverter yaml = new JacksonYamlHttpMessageConverter(HoldfastJson.yamlMapper());
        yaml.setSupportedMediaTypes(YAML_TYPES);
        return converters -> converters.withYamlConverter(yaml);
    }

    /** Reports the version to authenticated callers only. */
    @Bean
    Filter versionHeader() {
        return (request, response, chain) -> {
            if (((HttpServletRequest) request).getUserPrincipal() != null) {
                ((HttpServletResponse) response).setHeader(Version.HEADER, Version.CURRENT.value());
            }
            chain.doFilter(request, response);
        };
    }

    /** Runs after the security filter chain, so that only authenticated callers reach it. */
    @Bean
    FilterRegistrationBean<BodyLimitFilter> bodyLimit(ProblemWriter problems) {
        FilterRegistrationBean<BodyLimitFilter> registration =
                new FilterRegistrationBean<>(new BodyLimitFilter(problems));
        registration.setOrder(OrderedFilter.REQUEST_WRAPPER_FILTER_MAX_ORDER);
        return registration;
    }

    /** The monotonic clock, in nanoseconds. */
    @Bean
    LongSupplier nanoClock() {
        return System::nanoTime;
    }

    @Bean
    @ConditionalOnMissingBean
    InstantSource clock() {
        return Clock.systemUTC();
    }

    @Bean
    Supplier<UUID> ids() {
        return UUID::randomUUID;
    }
}
