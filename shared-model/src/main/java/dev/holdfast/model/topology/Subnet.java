package dev.holdfast.model.topology;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.net.InetAddress;
import java.util.Arrays;

/**
 * An address range in CIDR notation, such as {@code 10.1.0.0/16} or {@code fd00::/8}. Without a prefix length, it is a
 * single address.
 */
public record Subnet(@JsonValue String value) {

    /**
     * Validates the notation.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    @JsonCreator
    public Subnet {
        if (value == null || !isSubnet(value)) {
            throw new IllegalArgumentException(
                    "a subnet must be an address and a prefix length, such as \"10.1.0.0/16\"");
        }
    }

    private static boolean isSubnet(String text) {
        try {
            int length = length(text);
            return length >= 0 && length <= bits(text);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static String address(String text) {
        int slash = text.indexOf('/');
        return slash < 0 ? text : text.substring(0, slash);
    }

    private static int length(String text) {
        int slash = text.indexOf('/');
        return slash < 0 ? bits(text) : Integer.parseInt(text.substring(slash + 1));
    }

    private static int bits(String text) {
        return InetAddress.ofLiteral(address(text)).getAddress().length * Byte.SIZE;
    }

    /** Returns the prefix length in bits. */
    public int length() {
        return length(value);
    }

    /** Returns the network address: the prefix bits, padded with zeros to the length of an address. */
    public byte[] prefix() {
        return prefix(InetAddress.ofLiteral(address(value)), length());
    }

    /** Returns the address with all bits after the first {@code length} set to zero. */
    public static byte[] prefix(InetAddress address, int length) {
        byte[] bytes = address.getAddress();
        int wholeBytes = length / Byte.SIZE;
        if (wholeBytes < bytes.length) {
            bytes[wholeBytes] &= (byte) (0xff00 >> (length % Byte.SIZE));
            Arrays.fill(bytes, wholeBytes + 1, bytes.length, (byte) 0);
        }
        return bytes;
    }

    @Override
    public String toString() {
        return value;
    }
}
