package dev.holdfast.failover.publication.decision;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state currently published at one provider.
 *
 * @param version the published version; empty if Holdfast has published nothing
 * @param content the addresses by name, in the provider's notation; names without addresses are omitted
 * @param versionTokens provider-specific tokens for conditional updates, which differ after any change
 */
public record PublishedState(
        Optional<PublishedVersion> version,
        SortedMap<String, SortedSet<String>> content,
        Map<String, String> versionTokens) {

    public PublishedState {
        content = content(content);
        versionTokens = Map.copyOf(versionTokens);
    }

    /** Converts the addresses to the form of {@link #content}. */
    public static SortedMap<String, SortedSet<String>> content(Map<String, ? extends Collection<String>> addresses) {
        TreeMap<String, SortedSet<String>> content = new TreeMap<>();
        addresses.forEach((name, values) -> {
            if (!values.isEmpty()) {
                content.put(name, new TreeSet<>(values));
            }
        });
        return content;
    }
}
