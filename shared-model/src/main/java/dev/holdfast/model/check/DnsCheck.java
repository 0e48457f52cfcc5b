package dev.holdfast.model.check;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;

/**
 * The query of a DNS check. The check fails if the response has no record of the type.
 *
 * @param name fully qualified name to query
 * @param recordType record type that the response must contain. Defaults to {@code A}.
 */
public record DnsCheck(
        @NotNull
        @Size(max = 253)
        @Pattern(
                regexp = "[A-Za-z0-9_-]{1,63}(\\.[A-Za-z0-9_-]{1,63})*\\.?",
                message = "must be a domain name, such as shop.example.com")
        String name,

        RecordType recordType) {

    /** The supported record types. */
    public enum RecordType {
        A,
        AAAA,
        CNAME,
        MX,
        NS,
        PTR,
        SOA,
        SRV,
        TXT
    }

    public DnsCheck {
        recordType = requireNonNullElse(recordType, RecordType.A);
    }
}
