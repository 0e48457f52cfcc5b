/** Authenticates bearer tokens for Spring Security: static tokens, and access tokens of an OpenID Connect provider. */
@NullMarked
package dev.holdfast.platform.authentication;

import org.jspecify.annotations.NullMarked;
