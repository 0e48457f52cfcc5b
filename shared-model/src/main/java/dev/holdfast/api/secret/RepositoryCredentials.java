package dev.holdfast.api.secret;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.model.backup.AzureContainer;
import dev.holdfast.model.backup.BackupRepository;
import dev.holdfast.model.backup.GcsBucket;
import dev.holdfast.model.secret.Secret;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Validates the format of an object store's credential, because pgBackRest quotes a malformed one in its error. Agents
 * validate it again, because only they receive the content of a secret file.
 */
public final class RepositoryCredentials {

    private RepositoryCredentials() {}

    /** Returns the first error, with a field such as {@code azure.sasToken}. The mask and references are valid. */
    public static Optional<FieldError> validate(BackupRepository repository) {
        Optional<AzureContainer> azure = repository.azure();
        Predicate<String> isBase64 = key -> key.length() % 4 == 0 && key.matches("[A-Za-z0-9+/]+={0,2}");
        if (violates(azure.flatMap(AzureContainer::accountKey), isBase64)) {
            return Optional.of(new FieldError("azure.accountKey", "must be in Base64, as Azure shows it"));
        }
        if (violates(azure.flatMap(AzureContainer::sasToken), RepositoryCredentials::isQuery)) {
            String rule = "must be a URL-encoded query string, such as \"sv=VERSION&sig=SIGNATURE\"";
            return Optional.of(new FieldError("azure.sasToken", rule));
        }
        if (violates(repository.gcs().flatMap(GcsBucket::serviceAccountKey), RepositoryCredentials::isKeyFile)) {
            String rule = "must be the content of a JSON key file, with client_email, private_key and token_uri";
            return Optional.of(new FieldError("gcs.serviceAccountKey", rule));
        }
        return Optional.empty();
    }

    private static boolean violates(Optional<Secret> secret, Predicate<String> rule) {
        return secret.flatMap(Secret::inlineValue).filter(rule.negate()).isPresent();
    }

    private static boolean isQuery(String token) {
        return Stream.of(token.split("&", -1)).allMatch(parameter -> parameter.matches("[^=]+=[^=]*"));
    }

    private static boolean isKeyFile(String text) {
        try {
            JsonNode key = HoldfastJson.jsonMapper().readTree(text);
            return Stream.of("client_email", "private_key", "token_uri")
                    .allMatch(name -> key.path(name).isString());
        } catch (JacksonException _) {
            // Its message would quote the key.
            return false;
        }
    }
}
