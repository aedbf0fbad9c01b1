package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.multijvm.ledgers.Caller;
import io.github.distributedsupervisor.multijvm.ledgers.Note.Kind;
import java.io.IOException;
import java.util.stream.Stream;

/**
 * Compares what {@link LedgerNode}s have sent with what has arrived. The times are epoch millis.
 *
 * @param markedAt when the list of nodes got the mark of tenants
 * @param killed the node that was killed
 * @param castsArrivedUntil the casts that were sent until then had arrived before the kill
 * @param recoveredAt when the remaining node was alone, and all ledgers answered
 */
record LedgerAudit(
        FaultDatabase database, long markedAt, String killed, long castsArrivedUntil, long killedAt, long recoveredAt) {

    private static final String SAME_NOTE =
            "(s.kind, s.sender, s.number, s.ledger) = (e.kind, e.sender, e.number, e.ledger)";

    /** A kill may fail an ordinary call, whose outcome is then unknown. */
    void assertNoFailure() throws IOException, InterruptedException {
        assertNone(
                "failures",
                "select * from sent where failure <> '' and not (kind = 'CALL' and ended_at >= " + killedAt
                        + " and began_at < " + recoveredAt + " and failure like '%OutcomeUnknownException%')");
    }

    /** A kill may lose casts, and keeps its node from recording the last calls. */
    void assertEachArrivedOnceAndInOrder() throws IOException, InterruptedException {
        assertNone(
                "notes that have not arrived",
                "select * from sent s where failure = '' and kind <> 'RETRY'"
                        + " and not (kind = 'CAST' and sent_at > " + castsArrivedUntil + " and sent_at < " + recoveredAt
                        + ")"
                        + " and not exists (select from entry e where " + SAME_NOTE + ")");
        assertNone(
                "notes that nobody has sent",
                "select * from entry e where kind <> 'REMINDER'"
                        + " and not (sender = '" + killed + "' and kind not in ('MESSAGE', 'EVENT'))"
                        + " and not exists (select from sent s where " + SAME_NOTE + ")");
        assertNone(
                "notes that have arrived twice or out of order",
                "select * from (select *, lag(number)"
                        + " over (partition by kind, sender, ledger order by id) as before from entry) e where number <= before");
    }

    /** A twin, or a ledger that has restarted empty, gives out an ordinal again. */
    void assertNoTwin() throws IOException, InterruptedException {
        assertNone(
                "entries with wrong ordinals",
                "select * from (select *, row_number() over (partition by ledger order by id)"
                        + " as place from entry where kind <> 'EVENT') e where ordinal <> place");
    }

    void assertTenantsAndUsers() throws IOException, InterruptedException {
        assertNone(
                "entries with a wrong id, tenant or user",
                "select * from entry where receiver <> ledger or seen_tenant <> tenant"
                        + " or seen_user <> case when kind in ('JOB', 'REMINDER') then '" + Caller.NONE + "' else '"
                        + Caller.userOf("") + "' || tenant end");
        assertThat(database.query(
                        "select distinct kind || case when released then ' to the build' else ' to the release' end"
                                + " from entry where released <> on_released"))
                .as("what has gone from one release to the other")
                .containsAll(Stream.of(Kind.CALL, Kind.ONCE, Kind.KEYED, Kind.CAST, Kind.MESSAGE, Kind.EVENT)
                        .flatMap(kind -> Stream.of(kind + " to the build", kind + " to the release"))
                        .toList());
    }

    /** Retries of calls that the last release has made before the mark. */
    long retriesAcrossTheMark() throws IOException, InterruptedException {
        return database.number(
                "select count(*) from sent where kind = 'RETRY' and released and began_at > " + markedAt);
    }

    /** The counts, and the longest calls in milliseconds. */
    String summary() throws IOException, InterruptedException {
        return String.join(
                        " ",
                        database.query("select lower(kind) || '=' || count(*) from sent group by kind order by kind"))
                + " reminder=" + database.number("select count(*) from entry where kind = 'REMINDER'")
                + " ledgers=" + database.number("select count(distinct ledger) from entry where kind <> 'EVENT'")
                + " retries_across_mark=" + retriesAcrossTheMark()
                + " failed=" + database.number("select count(*) from sent where failure <> ''")
                + " casts_lost="
                + database.number(
                        "select count(*) from sent s where kind = 'CAST' and not exists (select from entry e where "
                                + SAME_NOTE + ")")
                + " kill_after_mark_ms=" + (killedAt - markedAt)
                + " longest_before_mark_ms=" + longestCall("ended_at < " + markedAt)
                + " longest_around_mark_ms=" + longestCall("ended_at between " + markedAt + " and " + killedAt)
                + " longest_after_kill_ms=" + longestCall("ended_at > " + killedAt);
    }

    private long longestCall(String when) throws IOException, InterruptedException {
        return database.number(
                "select coalesce(max(ended_at - began_at), 0) from sent where kind in ('CALL', 'ONCE', 'KEYED', 'RETRY') and "
                        + when);
    }

    private void assertNone(String what, String query) throws IOException, InterruptedException {
        assertThat(database.query(query + " limit 20"))
                .as("%s in %s", what, this)
                .isEmpty();
    }
}
