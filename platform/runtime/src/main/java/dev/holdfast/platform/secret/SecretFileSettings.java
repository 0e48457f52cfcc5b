package dev.holdfast.platform.secret;

import java.io.File;
import java.util.Optional;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The files to which secrets in declarations can refer. Control services and gateways read them.
 *
 * @param directory contains the file of {@code secret-file:NAME}. Anyone who can declare a resource can use every file
 *     in it, so it must not contain the installation's own tokens and keys. Default: references are rejected
 */
@ConfigurationProperties("holdfast.secret-files")
public record SecretFileSettings(Optional<File> directory) {}
