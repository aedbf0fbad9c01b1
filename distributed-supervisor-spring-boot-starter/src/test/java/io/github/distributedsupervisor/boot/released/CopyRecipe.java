package io.github.distributedsupervisor.boot.released;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;

/**
 * The code with which a user copies the children of another database or of a custom store, once and while no node
 * runs. The target needs the tables of its script. The first node fills in the other columns from the content.
 */
final class CopyRecipe {

    private CopyRecipe() {}

    /** The two methods that each custom store has. */
    interface OldStore {
        Set<String> names();

        Map<String, byte[]> load(Collection<String> names);
    }

    static void copyTable(JdbcTemplate source, JdbcTemplate target, String cluster) {
        target.update("DELETE FROM supervisor_group WHERE cluster_name = ?", cluster);
        RowCallbackHandler each = row -> copy(target, cluster, row.getString(1), row.getString(2), row.getBytes(3));
        source.query(
                "SELECT supervisor_name, child_name, content FROM supervised_child WHERE cluster_name = ?",
                each,
                cluster);
    }

    static void copyStore(OldStore store, JdbcTemplate target, String cluster) {
        target.update("DELETE FROM supervisor_group WHERE cluster_name = ?", cluster);
        for (String name : store.names()) {
            copy(target, cluster, "default", name, store.load(List.of(name)).get(name));
        }
    }

    static void copy(JdbcTemplate target, String cluster, String supervisor, String child, byte[] content) {
        target.update("""
                INSERT INTO supervised_child (cluster_name, supervisor_name, child_name, content,
                  phase, child_type, removed, incarnation, revision, updated_at)
                VALUES (?, ?, ?, ?, 'COPIED', 'unknown', FALSE, 0, 0, CURRENT_TIMESTAMP)
                """, cluster, supervisor, child, content);
    }
}
