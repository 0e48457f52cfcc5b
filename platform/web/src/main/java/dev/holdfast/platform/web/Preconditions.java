package dev.holdfast.platform.web;

import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.Revision;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.http.HttpHeaders;

/**
 * The version preconditions of a write request.
 *
 * @param ifMatch ETags of which one must be current, or {@code *} for any; empty if the version does not matter
 * @param onlyCreate whether the resource must not exist yet
 */
public record Preconditions(Optional<Set<String>> ifMatch, boolean onlyCreate) {

    public static final Preconditions NONE = new Preconditions(Optional.empty(), false);

    private static final String ANY = "*";

    private static final Pattern TAGS =
            Pattern.compile("\\*|(W/)?\"[\\x21\\x23-\\x7e]*\"(\\s*,\\s*(W/)?\"[\\x21\\x23-\\x7e]*\"){0,20}");

    public Preconditions {
        ifMatch = ifMatch.map(Set::copyOf);
    }

    /**
     * Parses the headers.
     *
     * @throws ProblemException with {@code malformed-request} if a header is malformed
     */
    public static Preconditions parse(List<String> ifMatch, List<String> ifNoneMatch) {
        if (!ifNoneMatch.isEmpty() && !ifNoneMatch.equals(List.of(ANY))) {
            throw ProblemException.ofField(
                    ProblemCode.MALFORMED_REQUEST,
                    HttpHeaders.IF_NONE_MATCH,
                    "must be * on a write request, which creates the resource and fails if it already exists");
        }
        if (ifMatch.isEmpty()) {
            return new Preconditions(Optional.empty(), !ifNoneMatch.isEmpty());
        }
        String tags = String.join(",", ifMatch).strip();
        if (!TAGS.matcher(tags).matches()) {
            throw ProblemException.ofField(
                    ProblemCode.MALFORMED_REQUEST,
                    HttpHeaders.IF_MATCH,
                    "must be the ETag of an earlier response, including its quotes, such as \"42\"");
        }
        Set<String> expected =
                Arrays.stream(tags.split(",")).map(String::strip).collect(Collectors.toUnmodifiableSet());
        return new Preconditions(Optional.of(expected), !ifNoneMatch.isEmpty());
    }

    /**
     * Checks that the preconditions are met.
     *
     * @param resource describes the resource, such as {@code "the region eu"}
     * @param current the current version; empty if the resource does not exist
     * @throws ProblemException with {@code already-exists} if {@code If-None-Match} forbids an existing resource, or
     *     with {@code stale-version} if {@code If-Match} names another version or the resource does not exist
     */
    public void require(String resource, Optional<Revision> current) {
        if (onlyCreate && current.isPresent()) {
            throw ProblemException.ofField(
                    ProblemCode.ALREADY_EXISTS,
                    HttpHeaders.IF_NONE_MATCH,
                    resource + " already exists with the ETag " + VersionTag.of(current.get()));
        }
        if (ifMatch.isEmpty()) {
            return;
        }
        if (current.isEmpty()) {
            throw ProblemException.ofField(
                    ProblemCode.STALE_VERSION, HttpHeaders.IF_MATCH, resource + " does not exist");
        }
        String tag = VersionTag.of(current.get());
        if (!ifMatch.get().contains(ANY) && !ifMatch.get().contains(tag)) {
            throw ProblemException.ofField(
                    ProblemCode.STALE_VERSION,
                    HttpHeaders.IF_MATCH,
                    resource + " now has the ETag " + tag + "; read it again and retry the change");
        }
    }
}
