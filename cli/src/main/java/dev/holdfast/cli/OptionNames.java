package dev.holdfast.cli;

import static java.util.Map.entry;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Replaces the API's field names in an error message with the arguments of the command that set those fields. */
final class OptionNames {

    /** The fields whose option is not simply their own name in kebab case. */
    private static final Map<String, String> IRREGULAR = Map.ofEntries(
            entry("allow.clientBundles", "--allow-client-bundle"),
            entry("allow.directories", "--allow-directory"),
            entry("allow.networks", "--allow-network"),
            entry("allow.ports", "--allow-port"),
            entry("clusterLabels", "--cluster-label"),
            entry("duration", "--for"),
            entry("labels", "--label"),
            entry("nodes", "--node"),
            entry("release.artifact.url", "--artifact"),
            entry("repeatEvery", "--every"),
            entry("revertTo", "--to"),
            entry("rollout.strategy.type", "--strategy"),
            entry("scopes", "--scope"),
            entry("startsAt", "--at"),
            entry("target", "--to"),
            entry("timeout", "--drain-timeout"));

    /** The field that begins a line of a validation error, without the index or key of an element. */
    private static final Pattern INVALID_FIELD = Pattern.compile("(?m)(?<=^ {2})([\\w.]+)(?:\\[\\S*)?(?=: )");

    /** What cannot be an ordinary word of a sentence: a name in camel case, or a flag such as {@code force=true}. */
    private static final Pattern FIELD_IN_SENTENCE =
            Pattern.compile("(?<= )([a-z]+(?:[A-Z][a-z]+)+\\b|[a-z]+(?==true))(?:=true)?");

    private final CommandSpec command;

    OptionNames(CommandSpec command) {
        this.command = command;
    }

    /** Leaves a field unchanged if the command has no argument for it. */
    String translate(String message) {
        // The fields of a file are what the user wrote.
        boolean readsFile = command.commandLine().getParseResult().hasMatchedOption("--filename");
        String translated = readsFile ? message : INVALID_FIELD.matcher(message).replaceAll(this::replacement);
        return FIELD_IN_SENTENCE.matcher(translated).replaceAll(this::replacement);
    }

    private String replacement(MatchResult field) {
        return Matcher.quoteReplacement(argumentFor(field.group(1)).orElse(field.group()));
    }

    private Optional<String> argumentFor(String field) {
        String name = field.substring(field.lastIndexOf('.') + 1)
                .replaceAll("(?=[A-Z])", "-")
                .toLowerCase(Locale.ROOT);
        return Stream.concat(Stream.ofNullable(IRREGULAR.get(field)), Stream.of("--" + name))
                .filter(command.optionsMap()::containsKey)
                .findFirst()
                .or(() -> command.positionalParameters().stream()
                        .map(PositionalParamSpec::paramLabel)
                        .filter(field::equalsIgnoreCase)
                        .findFirst());
    }
}
