package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import java.util.regex.Pattern;

/** The text by which a server shows the transactions of one short lease to the process that ends it. It is safe in a literal of SQL. */
final class LeaseLabel {

    static final String BEGINNING = "~lease-";

    /** PostgreSQL cuts a longer {@code application_name}. */
    private static final int LONGEST_NAME = 63;

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{1,32}");
    private static final Pattern UNSAFE = Pattern.compile("[^ -~]|['\\\\]");

    private LeaseLabel() {}

    static String of(String lease) {
        if (!ID.matcher(lease).matches()) {
            throw new IllegalArgumentException("'" + lease + "' is not the id of a lease");
        }
        return BEGINNING + lease;
    }

    /** The application's name for its connection, followed by the label. */
    static String after(String applicationName, String lease) {
        String label = " " + of(lease);
        String name = UNSAFE.matcher(applicationName).replaceAll("_");
        return name.substring(0, Math.min(name.length(), LONGEST_NAME - label.length())) + label;
    }
}
