package io.github.distributedsupervisor.boot.internal.jdbc.rows;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql.ArrayOf;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;

/** The columns of the table of children, and their parameters in statements. */
public final class ChildColumns {

    static final String KEY = "cluster_name, supervisor_name, child_name";
    private static final List<String> COLUMNS =
            List.of("child_type", "phase", "removed", "content", "revision", "incarnation");

    /** The parameters for {@link #arraysOf}. With {@code preferQueryMode=simple}, the driver sends no types. */
    static final String ARRAYS = "?::text[], ?::text[], ?::text[], ?::bool[], ?::bytea[], ?::int8[], ?::int8[]";

    private ChildColumns() {}

    /** The parameters for {@link #columns}. */
    public static String marks() {
        return "?, ?, ?, ?, " + each("?");
    }

    /** Sets the columns of {@link #valuesOf}. */
    static String assignments() {
        return each("# = ?");
    }

    public static String columns() {
        return " (" + KEY + ", updated_at, " + each("#") + ")";
    }

    /** The names, and then the values of each column. */
    static List<ArrayOf> arraysOf(List<StoredChild> children) {
        return List.of(
                new ArrayOf("text", children.stream().map(StoredChild::name).toArray(String[]::new)),
                new ArrayOf("text", children.stream().map(StoredChild::type).toArray(String[]::new)),
                new ArrayOf("text", children.stream().map(StoredChild::phase).toArray(String[]::new)),
                new ArrayOf("bool", children.stream().map(StoredChild::removed).toArray(Boolean[]::new)),
                new ArrayOf("bytea", children.stream().map(StoredChild::content).toArray(byte[][]::new)),
                new ArrayOf("int8", children.stream().map(StoredChild::revision).toArray(Long[]::new)),
                new ArrayOf(
                        "int8", children.stream().map(StoredChild::incarnation).toArray(Long[]::new)));
    }

    public static List<Object> valuesOf(StoredChild child) {
        return List.of(
                child.type(), child.phase(), child.removed(), child.content(), child.revision(), child.incarnation());
    }

    public static Timestamp now() {
        return Timestamp.from(Instant.now());
    }

    /** Repeats a text for each column, whose name takes the place of {@code #}. */
    private static String each(String text) {
        return Sql.each(COLUMNS, text);
    }
}
