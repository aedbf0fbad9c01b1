package io.github.distributedsupervisor;

import static io.github.distributedsupervisor.internal.bridge.MessageTable.Types.NONE_HALTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Head;
import io.github.distributedsupervisor.internal.bridge.MessageTable.NewMessage;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What delivery needs from each {@link MessageTable}: that of JDBC, of the test kit, and of the simulation. */
public abstract class MessageDeliveryContract {

    /** Returns the table, which is empty at the beginning of a test. */
    protected abstract MessageTable table();

    /** Writes the row of a child that has none. */
    protected abstract void save(StoredChild child);

    protected void commit(NewMessage message) {
        table().insert(message);
    }

    final void child(String name, long incarnation, boolean removed) {
        save(new StoredChild(name, MessageTable.typeOf(name), "RUNNING", removed, incarnation, 1, new byte[1]));
    }

    /** Sends one of the first three due messages of a receiver, and returns its row. */
    final StoredMessage send(String receiver) {
        commit(new NewMessage(receiver, 10, false, new byte[] {7}));
        List<StoredMessage> due = table().next(receiver).messages();
        return due.get(due.size() - 1);
    }

    static MessageFailure until(long retryAt) {
        return new MessageFailure(1, retryAt, "down");
    }

    protected final boolean fail(StoredMessage message, long retryAt) {
        return table().fail(message, until(retryAt), MessageTable.ANY_INCARNATION);
    }

    static List<Long> ids(List<StoredMessage> messages) {
        return messages.stream().map(StoredMessage::id).toList();
    }

    /** Returns another message with the same id, as after the restore of a backup. */
    static StoredMessage withIdOf(StoredMessage message) {
        return new StoredMessage(message.id(), message.receiver(), message.dueSince() + 1, message.content(), null);
    }

    @Test
    void aReceiverReadsItsOwnMessagesInOrder() {
        assertThat(table().hasAny()).isFalse();
        StoredMessage first = send("a:1");
        send("a:2");
        StoredMessage second = send("a:1");

        assertThat(table().hasAny()).isTrue();
        assertThat(ids(table().next("a:1").messages()))
                .containsExactly(first.id(), second.id())
                .isSorted();
        assertThat(table().next("a:1").more()).isFalse();
        assertThat(table().next("A:1").messages()).isEmpty();
        assertThat(first)
                .usingRecursiveComparison()
                .isEqualTo(new StoredMessage(first.id(), "a:1", 10, new byte[] {7}, null));
    }

    @Test
    void aBatchSaysThatMoreAreDue() {
        for (int i = 0; i < 51; i++) {
            commit(new NewMessage("a:1", i, false, new byte[1]));
        }

        assertThat(table().next("a:1").more()).isTrue();
        assertThat(table().next("a:1").messages().get(0).dueSince()).isZero();
    }

    @Test
    void aLargeMessageIsReadAloneAndWhole() {
        commit(new NewMessage("a:1", 10, false, new byte[MessageTable.BATCH_BYTES + 1]));
        commit(new NewMessage("a:1", 10, false, new byte[1]));

        assertThat(table().next("a:1").messages())
                .extracting(row -> row.content().length)
                .containsExactly(MessageTable.BATCH_BYTES + 1);
        assertThat(table().next("a:1").more()).isTrue();
    }

    @Test
    void headsComeInPagesWithTheTimeOfTheFirstMessage() {
        send("b:1");
        fail(send("a:2"), 50);
        send("a:2");
        send("a:1");

        assertThat(table().heads("", 2)).containsExactly(new Head("a:1", 0), new Head("a:2", 50));
        assertThat(table().heads("a:2", 2)).containsExactly(new Head("b:1", 0));
        assertThat(table().heads("b:1", 2)).isEmpty();
        assertThat(table().withMessages(List.of("a:2", "a:3"), false)).containsExactly("a:2");
    }

    @Test
    void aSweepFindsEachReceiverThatMayBeTried() {
        fail(send("a:2"), 50);
        send("a:1");
        fail(send("a:3"), 0);
        fail(send("a:4"), 51);
        send("a:4");

        assertThat(table().readyHeads(50, "", 2, NONE_HALTED)).containsExactly(new Head("a:1", 0), new Head("a:2", 50));
        assertThat(table().readyHeads(50, "a:2", 9, NONE_HALTED))
                .filteredOn(head -> head.retryAt() <= 50)
                .containsExactly(new Head("a:3", 0));
    }

    @Test
    void onlyTheOwnerOfTheReceiverNotesAFailure() {
        StoredMessage message = send("a:1");
        assertThat(table().fail(message, until(40), 2)).isFalse();
        child("a:1", 2, false);

        assertThat(table().fail(message, until(50), 2)).isTrue();
        assertThat(table().fail(message, until(50), 2)).isTrue();
        assertThat(table().fail(message, until(60), 1)).isFalse();
        assertThat(fail(withIdOf(message), 70)).isFalse();
        assertThat(table().next("a:1").messages().get(0).failure()).isEqualTo(until(50));
    }
}
