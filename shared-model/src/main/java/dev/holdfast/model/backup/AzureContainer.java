package dev.holdfast.model.backup;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretScope;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;
import java.util.Set;

/**
 * A container in Azure Blob Storage. Exactly one of {@code accountKey} and {@code sasToken} is set.
 *
 * @param account name of the storage account
 * @param container name of an existing container
 * @param endpoint HTTPS URL of the service, without the account. Defaults to {@code https://blob.core.windows.net}.
 * @param path prefix of all blobs. Defaults to {@code /holdfast}.
 * @param pathStyle whether the account is part of the path instead of the host name. Defaults to {@code false}.
 * @param accountKey access key of the account. Masked in responses. Set either this or {@code sasToken}.
 * @param sasToken shared access signature that allows reading, writing, listing and deleting. Masked in responses.
 * @param caCertificate PEM certificates that replace the system's trust store. Defaults to none.
 */
public record AzureContainer(
        @NotNull @Pattern(regexp = "[a-z0-9]{3,24}", message = "must be a valid storage account name")
        String account,

        @NotNull @Pattern(regexp = "[a-z0-9][a-z0-9-]{1,61}[a-z0-9]", message = "must be a valid container name")
        String container,

        @Pattern(
                regexp = BackupRepository.ENDPOINT,
                message = "must be an https URL without a path, such as \"https://blob.core.windows.net\"")
        String endpoint,

        @Size(max = 500) @Pattern(regexp = BackupRepository.PREFIX, message = BackupRepository.PATH_MESSAGE)
        String path,

        Boolean pathStyle,

        Optional<
                        @Size(max = 1000)
                        @Pattern(regexp = BackupRepository.TOKEN, message = BackupRepository.TOKEN_MESSAGE) Secret>
                accountKey,

        Optional<
                        @Size(max = 2000)
                        @Pattern(regexp = BackupRepository.TOKEN, message = BackupRepository.TOKEN_MESSAGE) Secret>
                sasToken,

        Optional<@Size(min = 1, max = 32_768) String> caCertificate)
        implements SecretScope {

    public AzureContainer {
        endpoint = requireNonNullElse(endpoint, "https://blob.core.windows.net");
        path = requireNonNullElse(path, BackupRepository.DEFAULT_PREFIX);
        pathStyle = requireNonNullElse(pathStyle, false);
    }

    String url() {
        return (pathStyle ? endpoint + "/" + account : endpoint.replace("://", "://" + account + ".")) + "/" + container
                + path;
    }

    @Override
    public Set<String> secretRecipients() {
        return Set.of(endpoint + " " + account);
    }
}
