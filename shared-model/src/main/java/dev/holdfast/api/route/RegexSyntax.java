package dev.holdfast.api.route;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Restricts regular expressions to those whose cost gateways can bound by counting the characters that are read.
 *
 * <p>Backtracking reads no input between different ways of matching the empty string. Each part of an accepted
 * expression has at most one such way, so the work between two reads depends only on the length of the expression.
 */
final class RegexSyntax {

    private static final String ESCAPE = "\\\\(?:[dDsSwWtnrf]|[pP]\\{\\w+}|x\\p{XDigit}{2}|[^A-Za-z0-9])";
    private static final Pattern CHARACTER =
            Pattern.compile(ESCAPE + "|\\[\\^?+(?:" + ESCAPE + "|[^\\[\\]\\\\])++]|[^\\\\\\[(){|?*+^$]");
    private static final Pattern ZERO_WIDTH = Pattern.compile("[$^]|\\\\[bBAz]|\\(\\?i\\)");
    private static final Pattern GROUP = Pattern.compile("\\((?:\\?i?:|\\?<\\w+>|(?!\\?))");
    private static final Pattern LOOKAHEAD = Pattern.compile("\\(\\?[=!]");
    private static final Pattern OPTIONAL = Pattern.compile("(?:[?*]|\\{0+(?:,\\d*)?})[?+]?");
    private static final Pattern REPEATED = Pattern.compile("(?:\\+|\\{\\d+(?:,\\d*)?})[?+]?");
    private static final Pattern OR = Pattern.compile("\\|");

    private final String regex;
    private int position;

    private RegexSyntax(String regex) {
        this.regex = regex;
    }

    /** @throws IllegalArgumentException if the expression is invalid or unsupported */
    static Pattern compile(String regex) {
        try {
            Pattern pattern = Pattern.compile(regex);
            new RegexSyntax(regex).parseAlternatives();
            return pattern;
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "is not a supported regular expression (got %s): %s near index %d"
                            .formatted(regex, e.getDescription(), e.getIndex()),
                    e);
        }
    }

    /** Like the other parsing methods, returns whether the part can match the empty string. */
    private boolean parseAlternatives() {
        boolean canBeEmpty = parseSequence();
        while (consume(OR)) {
            boolean next = parseSequence();
            if (canBeEmpty && next) {
                throw unsupported("only one alternative may match the empty string");
            }
            canBeEmpty |= next;
        }
        return canBeEmpty;
    }

    private boolean parseSequence() {
        boolean canBeEmpty = true;
        while (position < regex.length() && "|)".indexOf(regex.charAt(position)) < 0) {
            boolean emptyAtom = parseAtom();
            boolean optional = consume(OPTIONAL);
            if ((optional || consume(REPEATED)) && emptyAtom) {
                throw unsupported("remove the quantifier from the group that can match the empty string");
            }
            canBeEmpty &= emptyAtom || optional;
        }
        return canBeEmpty;
    }

    private boolean parseAtom() {
        if (consume(ZERO_WIDTH)) {
            return true;
        }
        if (consume(CHARACTER)) {
            return false;
        }
        boolean lookahead = consume(LOOKAHEAD);
        if (!lookahead && !consume(GROUP)) {
            throw unsupported("use no backreference, lookbehind, quoting, nested class or flag other than (?i)");
        }
        boolean canBeEmpty = parseAlternatives();
        position++; // The closing parenthesis.
        return canBeEmpty || lookahead;
    }

    private boolean consume(Pattern token) {
        Matcher matcher = token.matcher(regex).region(position, regex.length());
        boolean found = matcher.lookingAt();
        if (found) {
            position = matcher.end();
        }
        return found;
    }

    private PatternSyntaxException unsupported(String description) {
        return new PatternSyntaxException(description, regex, position);
    }
}
