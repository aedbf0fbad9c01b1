package io.github.distributedsupervisor;

import io.github.distributedsupervisor.exception.InvalidNameException;
import java.util.Objects;

/** Checks the names of children. */
final class ChildName {

    static final int LONGEST = 200;

    private ChildName() {}

    static String check(String name) {
        if (!isName(Objects.requireNonNull(name, "name"))) {
            throw new InvalidNameException(
                    "invalid child name '" + excerpt(name) + "': use 1 to 200 of the characters A-Z a-z 0-9 . _ : @ -"
                            + ", or supervisor.entity(type, id) for an id with other characters");
        }
        return name;
    }

    /** Checks the name for a new child. Children that were given other names earlier can still be called and ended. */
    static String checkNew(String name) {
        if (check(name).equals(".") || name.equals("..")) {
            throw new InvalidNameException("invalid child name '" + name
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

    static boolean isName(String name) {
        return !name.isEmpty() && name.length() <= LONGEST && (isPlain(name) || EntityName.isCanonical(name));
    }

    // no regular expression: the name is checked for each message, and a regular expression would take a tenth of the
    // time of a call
    static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!isPlain(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    static boolean isPlain(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || "._:@-".indexOf(c) >= 0;
    }

    private static void escape(StringBuilder text, int codePoint) {
        if (codePoint >= ' ' && codePoint < 127) {
            text.appendCodePoint(codePoint);
        } else {
            text.append("\\u{").append(Integer.toHexString(codePoint)).append('}');
        }
    }
}
