package dev.holdfast.model.network;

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
     * @throws IllegalArgumentException unless the value is an address and a prefix length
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
            int length = prefixLength(text);
            return length >= 0 && length <= addressBits(text);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static String addressPart(String text) {
        int slash = text.indexOf('/');
        return slash < 0 ? text : text.substring(0, slash);
    }

    private static int prefixLength(String text) {
        int slash = text.indexOf('/');
        return slash < 0 ? addressBits(text) : Integer.parseInt(text.substring(slash + 1));
    }

    private static int addressBits(String text) {
        return InetAddress.ofLiteral(addressPart(text)).getAddress().length * Byte.SIZE;
    }

    /** Returns the prefix length in bits. */
    public int prefixLength() {
        return prefixLength(value);
    }

    /** Returns the network address: the prefix bits, padded with zeros to the length of an address. */
    public byte[] prefixBytes() {
        return prefixBytes(InetAddress.ofLiteral(addressPart(value)), prefixLength());
    }

    /** Returns the address with all bits after the first {@code length} set to zero. */
    public static byte[] prefixBytes(InetAddress address, int length) {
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
