package io.github.distributedsupervisor.multijvm.ledgers;

import io.github.distributedsupervisor.multijvm.ledgers.Note.Kind;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The tables of the application. They tell what was sent, and what has arrived. */
@Component
public class Entries {

    public static final String SCHEMA = """
            create table sent (kind text, sender text, number bigint, tenant text, ledger text, released boolean,
                sent_at bigint, began_at bigint, ended_at bigint, failure text);
            create table entry (kind text, sender text, number bigint, tenant text, ledger text, released boolean,
                sent_at bigint, id bigserial, receiver text, ordinal bigint, seen_tenant text, seen_user text, on_released boolean);
            create table obstacle (ledger text, number bigint);
            """;

    private static final String NOTE = "kind, sender, number, tenant, ledger, released, sent_at";

    /** A keyed call and its result. */
    record Answered(Note note, long ordinal) {}

    private final JdbcClient jdbc;

    Entries(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The failure is empty if there was none. */
    void sent(Note note, long beganAt, String failure) {
        insert(
                "sent (" + NOTE + ", began_at, ended_at, failure) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                note,
                List.of(beganAt, System.currentTimeMillis(), failure));
    }

    void arrived(Note note, String receiver, long ordinal) {
        insert(
                "entry (" + NOTE
                        + ", receiver, ordinal, seen_tenant, seen_user, on_released) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                note,
                List.of(receiver, ordinal, Caller.tenant(), Caller.user(), LedgerApplication.RELEASED));
    }

    private void insert(String into, Note note, List<?> more) {
        jdbc.sql("insert into " + into)
                .params(
                        note.kind().name(),
                        note.sender(),
                        note.number(),
                        note.tenant(),
                        note.ledger(),
                        note.released(),
                        note.sentAt())
                .params(more)
                .update();
    }

    boolean hasObstacle(Note note) {
        return jdbc.sql("select exists (select from obstacle where ledger = ? and number = ?)")
                .params(note.ledger(), note.number())
                .query(Boolean.class)
                .single();
    }

    /** Chooses some of the latest keyed calls of all nodes at random. */
    List<Answered> keyedCalls(int some, int latest) {
        return jdbc.sql("select * from (select * from entry where kind = 'KEYED' order by id desc limit ?) latest"
                        + " order by random() limit ?")
                .params(latest, some)
                .query((row, index) -> new Answered(
                        new Note(
                                Kind.KEYED,
                                row.getString("sender"),
                                row.getLong("number"),
                                row.getString("tenant"),
                                row.getString("ledger"),
                                row.getBoolean("released"),
                                row.getLong("sent_at")),
                        row.getLong("ordinal")))
                .list();
    }
}
