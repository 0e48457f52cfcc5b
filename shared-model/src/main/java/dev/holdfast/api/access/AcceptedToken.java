package dev.holdfast.api.access;

/**
 * A stored token that has not expired.
 *
 * @param sha256 the SHA-256 of its value, as 64 hexadecimal digits
 */
public record AcceptedToken(String sha256, TokenHolder holder) {

    /** The start of every stored token, which tells it from other kinds and lets secret scanners find it. */
    public static final String PREFIX = "hft_";

    /** Where a gateway reads all of them, as a JSON array. */
    public static final String PATH = "/api/v1/accepted-tokens";
}
