package dev.holdfast.quickstart.service;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * An executable Spring Boot jar, extracted for use on a plain class path.
 *
 * @param jars file names in class path order, starting with the service's own classes
 */
record ExtractedService(String mainClass, List<String> jars) {

    private static final String LIBRARIES = "BOOT-INF/lib/";

    /** Extracts into a directory that services share. A library that is already there is reused. */
    static ExtractedService extract(Path executable, Path directory) throws IOException {
        String name = executable.getFileName().toString();
        Files.copy(executable.resolveSibling(name + ".original"), directory.resolve(name));
        List<String> jars = new ArrayList<>(List.of(name));
        try (JarFile jar = new JarFile(executable.toFile(), false)) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (entry.isDirectory() || !entry.getName().startsWith(LIBRARIES)) {
                    continue;
                }
                String library = Path.of(entry.getName()).getFileName().toString();
                jars.add(library);
                if (!Files.exists(directory.resolve(library))) {
                    try (InputStream content = jar.getInputStream(entry)) {
                        Files.copy(content, directory.resolve(library));
                    }
                }
            }

            return new ExtractedService(
                    jar.getManifest().getMainAttributes().getValue("Start-Class"), List.copyOf(jars));
        }
    }
}
