package dev.holdfast.agent.artifact;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.model.deployment.Artifact;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/** Caches artifacts by digest, in files that instances share. A file with its final name is complete. */
public final class ArtifactStore {

    private static final String TEMP_SUFFIX = ".draft";

    /** The user that an instance runs as must be able to read and execute its artifact. */
    private static final String WORLD_EXECUTABLE = "rwxr-xr-x";

    private final Path directory;
    private final HttpDownloader downloader;

    /** One lock per digest, so that an artifact is never downloaded twice concurrently. */
    private final Map<String, ReentrantLock> locks = new ConcurrentHashMap<>();

    /**
     * Opens the store, which owns the directory, and deletes the temporary files of a killed agent.
     *
     * @throws IOException if the directory cannot be created or listed, or a temporary file cannot be deleted
     */
    public ArtifactStore(Path directory, HttpDownloader downloader) throws IOException {
        this.directory = directory;
        this.downloader = downloader;
        Files.createDirectories(directory);
        for (Path file : files()) {
            if (fileName(file).endsWith(TEMP_SUFFIX)) {
                Files.delete(file);
            }
        }
    }

    /** Returns the artifact's file, or empty if it is not cached. */
    public Optional<Path> find(Artifact artifact) {
        return Optional.of(directory.resolve(artifact.sha256())).filter(Files::exists);
    }

    /**
     * Returns the artifact's file, downloading it if necessary. A failed or canceled download leaves no file.
     *
     * @throws ArtifactException if the download fails or times out, the artifact is too large or has another SHA-256,
     *     or it cannot be stored
     * @throws InterruptedException if interrupted during the download, or while another thread downloads the same
     *     artifact
     */
    public Path fetch(Artifact artifact) throws ArtifactException, InterruptedException {
        ReentrantLock lock = locks.computeIfAbsent(artifact.sha256(), _ -> new ReentrantLock());
        lock.lockInterruptibly();
        try {
            Optional<Path> found = find(artifact);
            return found.isPresent() ? found.get() : downloadAndVerify(artifact);
        } catch (IOException e) {
            throw new ArtifactException("cannot store the artifact in " + directory + ": " + e.getMessage(), e);
        } finally {
            lock.unlock();
        }
    }

    private Path downloadAndVerify(Artifact artifact) throws ArtifactException, IOException, InterruptedException {
        Path file = directory.resolve(artifact.sha256());
        Path tempFile = Files.createTempFile(directory, "", TEMP_SUFFIX);
        try {
            downloader.download(tempFile, artifact.url().reveal());
            String digest = sha256(tempFile);
            if (!digest.equals(artifact.sha256())) {
                throw new ArtifactException("checksum mismatch: " + artifact.url() + " has SHA-256 " + digest
                        + ", expected " + artifact.sha256());
            }
            Files.setPosixFilePermissions(tempFile, PosixFilePermissions.fromString(WORLD_EXECUTABLE));
            DurableFile.moveIntoPlace(tempFile, file);
            return file;
        } finally {
            Files.deleteIfExists(tempFile);
        }
    }

    /**
     * Deletes unused artifacts. Each digest is tested immediately before its file would be deleted.
     *
     * @throws IOException if the directory cannot be listed or a file cannot be deleted; the remaining files are kept
     */
    public void deleteUnless(Predicate<String> isNeeded) throws IOException {
        for (Path file : files()) {
            if (!fileName(file).endsWith(TEMP_SUFFIX) && !isNeeded.test(fileName(file))) {
                Files.delete(file);
            }
        }
        locks.keySet().removeIf(isNeeded.negate());
    }

    private List<Path> files() throws IOException {
        return FileTree.list(directory);
    }

    private static String fileName(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static String sha256(Path file) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            try (InputStream content = new DigestInputStream(Files.newInputStream(file), digest)) {
                content.transferTo(OutputStream.nullOutputStream());
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
