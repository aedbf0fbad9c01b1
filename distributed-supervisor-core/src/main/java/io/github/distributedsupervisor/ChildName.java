package io.github.distributedsupervisor;

import java.util.Objects;

/** Checks the names of children. */
final class ChildName {

    private static final int LONGEST = 200;

    private ChildName() {}

    static String check(String name) {
        if (!isName(Objects.requireNonNull(name, "name"))) {
            throw new IllegalArgumentException(
                    "invalid child name '" + excerpt(name) + "': use 1 to 200 of the characters A-Z a-z 0-9 . _ : @ -");
        }
        return name;
    }

    /** Checks the name for a new child. Children that were given other names earlier can still be called and ended. */
    static String checkNew(String name) {
        if (check(name).equals(".") || name.equals("..")) {
            throw new IllegalArgumentException("invalid child name '" + name
                    + "': it cannot be a part of a URL, so operators could not reach the child; choose another name");
        }
        return name;
    }

    /** The beginning of an invalid text, escaped for an error message. */
    static String excerpt(String text) {
        return text.codePoints()
                .limit(40)
                .collect(StringBuilder::new, ChildName::escape, StringBuilder::append)
                .toString();
    }

    // no regular expression: the name is checked for each message, and a regular expression would take a tenth of the
    // time of a call
    private static boolean isName(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean letterOrDigit = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
            if (!letterOrDigit && "._:@-".indexOf(c) < 0) {
                return false;
            }
        }
        return !name.isEmpty() && name.length() <= LONGEST;
    }

    private static void escape(StringBuilder text, int codePoint) {
        if (codePoint >= ' ' && codePoint < 127) {
            text.appendCodePoint(codePoint);
        } else {
            text.append("\\u{").append(Integer.toHexString(codePoint)).append('}');
        }
    }
}
