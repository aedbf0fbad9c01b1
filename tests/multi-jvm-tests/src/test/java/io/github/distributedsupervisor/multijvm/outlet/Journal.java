package io.github.distributedsupervisor.multijvm.outlet;

import io.github.distributedsupervisor.boot.ChildStartedEvent;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** Writes what happens on this replica into one table. */
@Component
public class Journal {

    public static final String SCHEMA = """
            create table journal (id bigserial, kind text, node int, colour text, child text, request text, detail text);
            create table warm (node int);
            """;

    private final JdbcTemplate jdbc;
    private final Edition edition;
    private final int node;

    Journal(JdbcTemplate jdbc, Edition edition, @Value("${outlet.node}") int node) {
        this.jdbc = jdbc;
        this.edition = edition;
        this.node = node;
    }

    void write(String kind, String child, String request, Object detail) {
        jdbc.update(
                "insert into journal (kind, node, colour, child, request, detail) values (?, ?, ?, ?, ?, ?)",
                kind,
                node,
                edition.colour(),
                child,
                request,
                detail.toString());
    }

    @EventListener
    void on(ChildStartedEvent event) {
        write("start", event.id().name(), "", event.reason());
    }

    int node() {
        return node;
    }

    boolean mayEndWarmUp() {
        return !jdbc.queryForList("select 1 from warm where node = ?", node).isEmpty();
    }
}
