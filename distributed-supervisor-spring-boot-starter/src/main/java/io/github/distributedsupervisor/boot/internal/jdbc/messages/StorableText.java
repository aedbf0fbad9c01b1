package io.github.distributedsupervisor.boot.internal.jdbc.messages;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.SqlFailure;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.dao.DataAccessException;

/** Writes a text of the application to a column whose character set may lack some of its characters. */
final class StorableText {

    /** The length of the column {@code failure}. */
    private static final int MAX_LENGTH = 1_000;

    private static final int MAX_ASCII = 0x7f;

    private StorableText() {}

    /**
     * Tries the text itself, then with escapes for what {@code utf8mb3} lacks, then in ASCII. Only the server knows
     * what its column and the connection accept together.
     */
    static boolean write(String text, Predicate<String> statement) {
        String tried = text;
        for (int maxCodePoint : new int[] {Character.MAX_VALUE, MAX_ASCII}) {
            String simpler = escapeAbove(maxCodePoint, text);
            if (simpler.equals(tried)) {
                continue;
            }
            try {
                return statement.test(tried);
            } catch (DataAccessException e) {
                if (SqlFailure.of(e.getCause()) != SqlFailure.INVALID_TEXT) {
                    throw e;
                }
                tried = simpler;
            }
        }
        return statement.test(tried);
    }

    private static String escapeAbove(int maxCodePoint, String text) {
        String escaped = text.codePoints()
                .mapToObj(each -> each > maxCodePoint ? "<U+%04X>".formatted(each) : Character.toString(each))
                .collect(Collectors.joining());
        return escaped.substring(0, Math.min(escaped.length(), MAX_LENGTH));
    }
}
