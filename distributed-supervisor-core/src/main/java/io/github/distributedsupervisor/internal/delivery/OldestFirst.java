package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.EventRows;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import java.util.ArrayList;
import java.util.List;

/** Reads the events of a listener without a key, by their ids. */
final class OldestFirst implements EventReads {

    /** While events keep coming, a read waits for a moment, so that more of them share a statement. */
    private static final long READ_PAUSE = 10_000_000;

    /** After so many quick reads of one event each, a pause shows whether they would come without waiting for each other. */
    private static final int SINGLE_READS = 16;

    private final EventRows rows;
    private final String receiver;
    private boolean mayHaveUntried;
    private boolean mayHaveRetries;
    private boolean hasRead;
    private int singleReads;
    private long lastSingleRead;

    OldestFirst(EventRows rows, String receiver) {
        this.rows = rows;
        this.receiver = receiver;
    }

    @Override
    public void hinted() {
        mayHaveUntried = true;
        mayHaveRetries = true;
    }

    @Override
    public void returned(Event event) {
        mayHaveUntried |= event.row().failure() == null;
        mayHaveRetries = true;
    }

    @Override
    public void gone(long id, long key) {}

    @Override
    public boolean mayFind(boolean withRetries) {
        return mayHaveUntried || (withRetries && mayHaveRetries);
    }

    @Override
    public boolean awaitsDeletions() {
        return false;
    }

    @Override
    public Read plan(Need need, long now) {
        boolean seeksUntried = mayHaveUntried;
        int size = need.size();
        mayHaveUntried = false;
        mayHaveRetries = mayHaveRetries && !need.withRetries();
        return new Read() {
            private final List<StoredMessage> read = new ArrayList<>();
            private boolean full;
            private boolean readsTwice;

            @Override
            public void run() {
                read.addAll(rows.due(receiver, need.known().keySet(), need.withRetries(), size));
                full = read.size() == size;
                readsTwice = full && seeksUntried && read.stream().allMatch(event -> event.failure() != null);
                if (readsTwice) {
                    read.addAll(rows.due(receiver, need.known().keySet(), false, size)); // retries keep their low ids
                }
            }

            @Override
            public Found end(long duration) {
                mayHaveUntried |= seeksUntried && read.size() == (readsTwice ? 2 * size : size);
                mayHaveRetries |= need.withRetries() && full;
                List<Long> firstSeen = hasRead
                        ? List.of()
                        : read.stream().map(StoredMessage::id).toList();
                hasRead = true;
                return new Found(
                        read.stream()
                                .map(row -> new Event(row, KeyRows.NONE, row.failure() != null))
                                .toList(),
                        firstSeen,
                        keepComing(read.size(), now) && !full ? READ_PAUSE : 0);
            }
        };
    }

    /** One publisher can be just slow enough that each of its events would get a read of its own. */
    private boolean keepComing(int found, long now) {
        if (found == 1) {
            singleReads = now - lastSingleRead < READ_PAUSE ? singleReads + 1 : 1;
            lastSingleRead = now;
        }
        return found > 1 || (found == 1 && singleReads % SINGLE_READS == 0);
    }
}
