package dev.holdfast.benchmarks.chaos;

import dev.holdfast.endtoend.site.SitePrograms;
import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.service.CompactRuntime;
import dev.holdfast.quickstart.service.Services;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Runs version 0.1.0 in the same processes as the current build. Only its quickstart could run several services in one
 * process, so the commands come from that version's {@link CompactRuntime}.
 */
record ReleasedPrograms(Object runtime) implements SitePrograms {

    /** @param home the source tree of the build */
    static SitePrograms prepare(Path home, QuickstartDirectory data) throws IOException {
        URL launcher = Services.jar(home, Services.LAUNCHER).toUri().toURL();
        // It stays open, because the runtime loads classes for as long as it is used.
        ClassLoader loader = new URLClassLoader(new URL[] {launcher}, ClassLoader.getPlatformClassLoader());
        Path own = data.subdirectory("released");
        Files.createSymbolicLink(data.file("runtime"), own.resolve("runtime"));
        try {
            Class<?> directory = loader.loadClass(QuickstartDirectory.class.getName());
            Object opened = directory.getMethod("open", Path.class).invoke(null, own);
            return new ReleasedPrograms(loader.loadClass(CompactRuntime.class.getName())
                    .getMethod("prepare", Path.class, directory, boolean.class)
                    .invoke(null, home, opened, false));
        } catch (ReflectiveOperationException e) {
            throw new IOException("cannot extract the build in " + home, e);
        }
    }

    @Override
    public Program agent(Map<String, Object> settings) throws IOException {
        return Program.withSettings(call("agentCommand"), settings);
    }

    @Override
    public Program gateway(Map<String, Object> settings) throws IOException {
        Map<String, Object> all = new LinkedHashMap<>(settings);
        all.put("holdfast.gateway.warm-up-duration", "0s");
        return controlPlane(Services.GATEWAY, Map.of(Services.GATEWAY, all));
    }

    @Override
    public Program controlPlane(String name, Map<String, Map<String, Object>> settings) throws IOException {
        return new Program(call("combinedCommand"), call("combinedEnvironment", new LinkedHashMap<>(settings)));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The types are those of the released methods.
    private <T> T call(String method, SequencedMap<?, ?>... arguments) throws IOException {
        Class<?>[] types = arguments.length == 0 ? new Class<?>[0] : new Class<?>[] {SequencedMap.class};
        try {
            return (T) runtime.getClass().getMethod(method, types).invoke(runtime, (Object[]) arguments);
        } catch (ReflectiveOperationException e) {
            throw new IOException("cannot call " + method + " of version 0.1.0", e);
        }
    }
}
