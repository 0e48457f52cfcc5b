package dev.holdfast.benchmarks.nodefaults;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.util.Locale;

/**
 * The start of an HTTP/1.1 request or response.
 *
 * @param firstWord the method of a request
 * @param secondWord the target of a request, or the status of a response
 * @param keepAlive whether the whole message was read, and another one can follow
 */
record HttpMessage(String firstWord, String secondWord, boolean keepAlive) {

    /** Reads a message, and discards a body of a declared length. */
    static HttpMessage read(BufferedReader in) throws IOException {
        String[] words = readLine(in).split(" ", 3);
        long length = 0;
        boolean keepAlive = true;
        for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
            String header = line.toLowerCase(Locale.ROOT);
            if (header.startsWith("content-length:")) {
                length =
                        Long.parseLong(header.substring(header.indexOf(':') + 1).strip());
            }
            keepAlive &= !header.equals("connection: close") && !header.startsWith("transfer-encoding:");
        }
        if (words.length < 2 || in.skip(length) < length) {
            throw new EOFException("incomplete message");
        }
        return new HttpMessage(words[0], words[1], keepAlive);
    }

    private static String readLine(BufferedReader in) throws IOException {
        String line = in.readLine();
        if (line == null) {
            throw new EOFException("connection closed");
        }
        return line;
    }
}
