package dev.holdfast.model.backup;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretScope;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.Optional;
import java.util.Set;

/**
 * A bucket of an S3-compatible object store, which must be reachable over TLS.
 *
 * @param endpoint HTTPS URL of the service, such as {@code https://s3.eu-west-1.amazonaws.com}
 * @param bucket name of an existing bucket
 * @param region region of the bucket. Defaults to {@code us-east-1}.
 * @param path prefix of all objects. Defaults to {@code /holdfast}.
 * @param pathStyle whether the bucket is part of the path instead of the host name. Defaults to {@code false}.
 * @param accessKeyId access key ID. Defaults to {@code webIdentity}, or else the credentials of the instance's IAM
 *     role.
 * @param secretAccessKey secret access key. Masked in responses.
 * @param webIdentity IAM role that is assumed with an OpenID Connect token, instead of an access key. Defaults to none.
 * @param caCertificate PEM certificates that replace the system's trust store. Defaults to none.
 */
public record S3Bucket(
        @NotNull
        @Pattern(
                regexp = BackupRepository.ENDPOINT,
                message = "must be an https URL without a path, such as \"https://s3.eu-west-1.amazonaws.com\"")
        String endpoint,

        @NotNull @Pattern(regexp = "[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]", message = "must be a valid bucket name")
        String bucket,

        @Size(max = 63) @Pattern(regexp = BackupRepository.TOKEN, message = BackupRepository.TOKEN_MESSAGE)
        String region,

        @Size(max = 500) @Pattern(regexp = BackupRepository.PREFIX, message = BackupRepository.PATH_MESSAGE)
        String path,

        Boolean pathStyle,

        Optional<
                        @Size(max = 1000)
                        @Pattern(regexp = BackupRepository.TOKEN, message = BackupRepository.TOKEN_MESSAGE) String>
                accessKeyId,

        Optional<
                        @Size(max = 1000)
                        @Pattern(regexp = BackupRepository.TOKEN, message = BackupRepository.TOKEN_MESSAGE) Secret>
                secretAccessKey,

        Optional<@Valid WebIdentity> webIdentity,

        Optional<@Size(min = 1, max = 32_768) String> caCertificate)
        implements SecretScope {

    /**
     * A role that is assumed through {@code AssumeRoleWithWebIdentity} at sts.amazonaws.com.
     *
     * @param roleArn ARN of the IAM role
     * @param tokenFile path of the token on every node. Defaults to
     *     {@code /var/run/secrets/eks.amazonaws.com/serviceaccount/token}.
     */
    public record WebIdentity(
            @NotNull
            @Size(max = 2048)
            @Pattern(regexp = "arn:" + BackupRepository.TOKEN, message = "must be the ARN of an IAM role")
            String roleArn,

            @Size(max = 1000) @Pattern(regexp = BackupRepository.PATH, message = BackupRepository.PATH_MESSAGE)
            String tokenFile) {

        public WebIdentity {
            tokenFile = requireNonNullElse(tokenFile, "/var/run/secrets/eks.amazonaws.com/serviceaccount/token");
        }
    }

    public S3Bucket {
        region = requireNonNullElse(region, "us-east-1");
        path = requireNonNullElse(path, BackupRepository.DEFAULT_PREFIX);
        pathStyle = requireNonNullElse(pathStyle, false);
    }

    String url() {
        return endpoint + "/" + bucket + path;
    }

    @Override
    public Set<String> secretRecipients() {
        return SecretScope.origins(endpoint);
    }
}
