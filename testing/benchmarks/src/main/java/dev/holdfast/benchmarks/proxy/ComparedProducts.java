package dev.holdfast.benchmarks.proxy;

import dev.holdfast.benchmarks.ExternalPrograms;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Display names and versions of the products that Holdfast is compared with. */
public final class ComparedProducts {

    private static final Pattern SPRING_CLOUD_GATEWAY =
            Pattern.compile(".*/spring-cloud-gateway-server-webflux-(.+)\\.jar");

    private ComparedProducts() {}

    /** Returns the display name for a {@link ProxyProcess} name. Unknown names are returned unchanged. */
    public static String displayName(String name) {
        return switch (name) {
            case "holdfast" -> "Holdfast";
            case "holdfast-global" -> "Holdfast, additional global gateway";
            case ProxyProcess.ACCESS_LOG -> "Holdfast with the access log";
            case "haproxy" -> "HAProxy";
            case ProxyProcess.SPRING -> "Spring Cloud Gateway";
            case ProxyProcess.SPRING_ROUTE -> "Spring Cloud Gateway, one route";
            default -> name;
        };
    }

    /** Returns the name and version of each proxy. */
    public static List<String> proxyVersions() throws IOException, InterruptedException {
        return List.of(
                ExternalPrograms.version("HAProxy", ProxyProcess.HAPROXY.toString(), "-v"),
                ExternalPrograms.version("nginx", ProxyProcess.NGINX.toString(), "-v"),
                "Spring Cloud Gateway " + springCloudGatewayVersion());
    }

    private static String springCloudGatewayVersion() throws IOException {
        try (ZipFile jar = new ZipFile(ProxyProcess.springCloudGatewayJar().toFile());
                Stream<? extends ZipEntry> entries = jar.stream()) {
            return entries.flatMap(entry ->
                            SPRING_CLOUD_GATEWAY.matcher(entry.getName()).results())
                    .map(found -> found.group(1))
                    .collect(Collectors.joining());
        }
    }
}
