package io.github.distributedsupervisor.boot.internal.jdbc.schema;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.io.ClassPathResource;

/**
 * A script that brings a database up to date. Users copy it into their migrations, and a node runs parts of it.
 *
 * @param path where it is on the class path
 */
public record SchemaScript(String path) {

    /** The folder of the scripts on the class path. */
    public static final String FOLDER = "io/github/distributedsupervisor/boot/store/";

    private static final Tables DEFAULT = new Tables("supervised_child");

    /** The name of a table, or the beginning of the names of the key and the indexes of the children's table. */
    private static final Pattern NAME = Pattern.compile(
            "supervised_child_?|(supervisor_group|supervisor_member|supervised_message|supervised_receipt)\\b");

    /** The script for a new database, and for one that lacks whole tables. */
    public static SchemaScript of(Dialect dialect) {
        return new SchemaScript(FOLDER + "schema-" + dialect.name().toLowerCase(Locale.ROOT) + ".sql");
    }

    /** MySQL cannot add a column only if it is missing, so that takes a script of its own. */
    static SchemaScript of(Dialect dialect, boolean lacksColumn) {
        return dialect == Dialect.MYSQL && lacksColumn ? new SchemaScript(FOLDER + "upgrade-mysql.sql") : of(dialect);
    }

    /** The script for the tables of 0.3.0 to 0.6.0. It takes no lock on the table of the children. */
    static SchemaScript upgrading(Dialect dialect) {
        return new SchemaScript(FOLDER + "upgrade-0.7-" + dialect.name().toLowerCase(Locale.ROOT) + ".sql");
    }

    /** Returns the statements about one of the tables, with the names that they have in this application. */
    List<String> statementsAbout(String table, Tables tables) {
        Pattern about = Pattern.compile("\\s" + Pattern.quote(table) + "\\s");
        String sql = NAME.matcher(text().replaceAll("--.*", ""))
                .replaceAll(found -> Matcher.quoteReplacement(nameOf(found.group(), tables)));
        return Stream.of(sql.split(";", -1))
                .map(String::strip)
                .filter(statement -> about.matcher(statement).find())
                .toList();
    }

    private static String nameOf(String inScript, Tables tables) {
        if (inScript.endsWith("_")) {
            return tables.childWithoutSchema() + "_";
        }
        return Stream.of(tables.group(), tables.member(), tables.message(), tables.receipt())
                .filter(table -> Tables.withoutSchema(table).equals(inScript))
                .findAny()
                .orElse(tables.child());
    }

    private String text() {
        try {
            return new ClassPathResource(path, SchemaScript.class.getClassLoader())
                    .getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a sentence without its full stop. */
    public String howToRun() {
        return "Add the script " + path + " from the starter's jar to your migrations, or run it once";
    }

    /** The same, with the names that the user has to change in it. */
    String howToRun(String property) {
        Tables tables = new Tables(property);
        if (tables.equals(DEFAULT)) {
            return howToRun();
        }
        return howToRun() + ", with " + tables.childWithoutSchema() + " as the table of the children"
                + (tables.prefix().isEmpty() ? "" : " and '" + tables.prefix() + "' before each table");
    }
}
