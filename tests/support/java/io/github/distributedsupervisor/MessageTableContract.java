package io.github.distributedsupervisor;

import static io.github.distributedsupervisor.internal.bridge.MessageFailure.NEVER;
import static io.github.distributedsupervisor.internal.bridge.MessageFailure.REFUSED;
import static io.github.distributedsupervisor.internal.bridge.MessageTable.Types.NONE_HALTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.EventRows;
import io.github.distributedsupervisor.internal.bridge.KeyRows;
import io.github.distributedsupervisor.internal.bridge.KeyRows.First;
import io.github.distributedsupervisor.internal.bridge.KeyRows.Scope;
import io.github.distributedsupervisor.internal.bridge.KeyVariants;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Head;
import io.github.distributedsupervisor.internal.bridge.MessageTable.NewMessage;
import io.github.distributedsupervisor.internal.bridge.MessageTable.Position;
import io.github.distributedsupervisor.internal.bridge.NameRules;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The rest of a {@link MessageTable}, which the simulation lacks: delays, listeners, ends and operators. */
public abstract class MessageTableContract extends MessageDeliveryContract {

    private void delay(String receiver, long until) {
        commit(new NewMessage(receiver, until, true, new byte[1]));
    }

    private List<Long> due(String receiver) {
        return ids(table().events().due(receiver, Set.of(), true, 9));
    }

    @Test
    void aDelayedMessageIsDueOnlyWhenItIsReleased() {
        delay("a:1", 50);
        assertThat(table().releaseDelayed(49)).isFalse();

        assertThat(table().backlog(60)).containsEntry("a", new MessageBacklog(1, 0, 0, 0, Duration.ofMillis(10)));
        assertThat(table().heads("", 9)).isEmpty();
        assertThat(table().withMessages(List.of("a:1"), false)).isEmpty();
        assertThat(table().withMessages(List.of("a:1"), true)).containsExactly("a:1");
        table().releaseDelayed(50);
        assertThat(due("a:1")).hasSize(1);
    }

    @Test
    void aRefusedMessageHoldsNothingBack() {
        StoredMessage refused = send("a:1");
        StoredMessage next = send("a:1");
        fail(refused, REFUSED);

        assertThat(due("a:1")).containsExactly(next.id());
        assertThat(fail(refused, 50)).isFalse();
        assertThat(table().drop(refused)).isFalse();
        assertThat(table().failedOf("a:1")).isEmpty();
        fail(next, NEVER);
        assertThat(ids(table().failedOf("a:1"))).containsExactly(next.id());
    }

    @Test
    void aMessageIsDroppedOnlyWithoutItsReceiver() {
        child("a:1", 1, false);
        child("a:2", 1, true);

        assertThat(table().drop(send("a:1"))).isFalse();
        assertThat(table().drop(send("a:2"))).isTrue();
        assertThat(table().drop(send("a:3"))).isTrue();
        assertThat(table().drop(withIdOf(send("a:4")))).isFalse();
        assertThat(table().heads("", 9)).extracting(Head::receiver).containsExactly("a:1", "a:4");
    }

    @Test
    void anEndedChildLosesOnlyWhatItHasSentToItself() {
        UUID ended = UUID.randomUUID();
        List<UUID> lives = List.of(ended, UUID.randomUUID(), MessageContent.ANY_LIFE);
        for (UUID life : lives) {
            byte[] content = new MessageContent(UUID.randomUUID(), "m", Map.of(), new byte[0], life).toBytes();
            commit(new NewMessage("a:1", 50, true, content));
        }

        table().deleteOwn(Map.of(ended, "a:1"));

        table().releaseDelayed(50);
        assertThat(table().next("a:1").messages())
                .extracting(MessageContent::onlyFor)
                .isEqualTo(lives.subList(1, 3));
    }

    @Test
    void anEventWaitsForItsRetryAlone() {
        EventRows events = table().events();
        StoredMessage failed = send("a:events");
        StoredMessage other = send("a:events");

        assertThat(events.putOff(failed, until(50), 20)).isTrue();
        assertThat(events.putOff(failed, until(60), 20)).isFalse();
        table().releaseDelayed(49);
        assertThat(due("a:events")).containsExactly(other.id());
        table().releaseDelayed(50);
        assertThat(table().readyHeads(20, "", 9, NONE_HALTED))
                .as("when released early")
                .hasSize(1);
        assertThat(ids(events.due("a:events", Set.of(), true, 1))).containsExactly(failed.id());
        assertThat(ids(events.due("a:events", Set.of(), false, 9))).containsExactly(other.id());
        assertThat(ids(events.due("a:events", Set.of(failed.id()), true, 9))).containsExactly(other.id());
    }

    @Test
    void eventsAreDeletedAndRenamed() {
        child("a:events", 1, false);
        StoredMessage finished = send("a:events");
        StoredMessage other = send("a:events");

        table().events().delete(List.of(finished, withIdOf(other)));

        assertThat(table().events().rename("a:events", "b:events")).isTrue();
        assertThat(table().events().rename("a:events", "b:events")).isFalse();
        assertThat(table().events().putOff(other, until(50), 20)).isFalse();
        assertThat(due("b:events")).containsExactly(other.id());
    }

    @Test
    void aPauseHidesTheMessagesOfItsType() {
        table().setPaused("a", true);
        assertThat(table().hasAny()).isTrue();
        commit(new NewMessage("a:1", 10, false, new byte[1]));
        send("ab:1");

        assertThat(table().pausedTypes()).containsExactly("a");
        assertThat(table().next("a:1").messages()).isEmpty();
        assertThat(table().events().due("a:1", Set.of(), false, 9)).isEmpty();
        table().setPaused("a", false);
        assertThat(due("a:1")).hasSize(1);
        table().setPaused("a", true);
        table().clear();
        assertThat(table().hasAny()).isFalse();
    }

    @Test
    void operatorsSeeAndChangeOnlyFailedMessages() {
        List<StoredMessage> rows = List.of(send("a:1"), send("a:2"), send("a:3"), send("a:4"), send("b:1"));
        List<Long> ids = ids(rows);
        fail(rows.get(0), REFUSED);
        fail(rows.get(1), 50);
        table().events().putOff(rows.get(2), until(NEVER), 20);
        delay("a:5", 99);
        assertThat(table().explain("a", "no node")).isFalse();

        assertThat(table().backlog(30)).containsEntry("a", new MessageBacklog(2, 1, 1, 1, Duration.ofMillis(20)));
        assertThat(table().retrying()).isEqualTo(Map.of("a", 2L));
        assertThat(table().nextAttempts(ids)).isEqualTo(Map.of(ids.get(1), 50L, ids.get(3), 10L));
        List<StoredMessage> page = table().failed(null, Position.FIRST, 2);
        assertThat(ids(page)).containsExactly(ids.get(2), ids.get(1));
        assertThat(ids(table().failed("a", Position.of(page.get(1)), 9))).containsExactly(ids.get(3), ids.get(0));
        assertThat(table().failedIds("a", true, 0, 9)).isEqualTo(ids.subList(0, 4));
        assertThat(table().failedIds("a", false, ids.get(0), 9)).isEqualTo(ids.subList(1, 3));

        assertThat(table().discard(ids.subList(3, 5))).isOne();
        assertThat(table().repeat(ids)).isEqualTo(3);
        assertThat(table().heads("", 9)).hasSize(4).allMatch(head -> head.retryAt() == 0);
    }

    @Test
    void aSearchFindsWhatAChildHasSentAndEventsWithoutAPublisher() {
        byte[] text = MessageContent.bytesOf("ä%:1");
        byte[] mark = MessageContent.bytesOf(MessageContent.PUBLISHER);
        commit(new NewMessage("a:1", 50, true, from(MessageContent.SENDER, "ä%:1", mark)));
        commit(new NewMessage("a:2", 10, false, from(MessageContent.SENDER, "Ä%:1", new byte[0])));
        commit(new NewMessage("marked:events", 10, false, from(MessageContent.PUBLISHER, "", new byte[0])));
        fail(send("old:events"), REFUSED);

        List<StoredMessage> found = table().search(text, mark, 0, 9);

        assertThat(found).extracting(StoredMessage::receiver).containsExactly("a:1", "old:events");
        assertThat(ids(table().search(text, mark, 0, 1))).isEqualTo(ids(found).subList(0, 1));
        assertThat(ids(table().search(text, mark, found.get(0).id(), 9)))
                .isEqualTo(ids(found).subList(1, 2));
        assertThat(table().deleteByIds(ids(found))).isEqualTo(2);
        assertThat(table().search(text, mark, 0, 9)).isEmpty();
    }

    private static byte[] from(String header, String origin, byte[] arguments) {
        return new MessageContent(UUID.randomUUID(), "m", Map.of(header, origin, "b3", "1"), arguments).toBytes();
    }

    @Test
    void aSearchTellsLongNamesOfPublishersApart() {
        byte[] mark = MessageContent.bytesOf(MessageContent.PUBLISHER);
        String name = "cart:" + "x".repeat(150);
        for (String end : List.of("1", "2")) {
            commit(new NewMessage(end + ":events", 50, true, from(MessageContent.PUBLISHER, name + end, new byte[9])));
        }

        assertThat(table().search(MessageContent.bytesOf(name + 2), mark, 0, 9))
                .extracting(StoredMessage::receiver)
                .containsExactly("2:events");
    }

    @Test
    void allMessagesOfAReceiverAreDeleted() {
        fail(send("a:1"), REFUSED);
        send("a:1");
        delay("a:1", 50);

        assertThat(table().deleteAll("a:2")).isFalse();
        assertThat(table().deleteAll("a:1")).isTrue();
        assertThat(table().hasAny()).isFalse();
    }

    // ---- keys

    private static final Scope ORDERED = new Scope("hook:events", List.of(), 1);

    private KeyRows keys() {
        return table().events().keys();
    }

    private StoredMessage publish(String receiver, long key) {
        commit(new NewMessage(receiver, 7, false, new byte[1], key));
        List<StoredMessage> all = table().events().due(receiver, Set.of(), true, 999);
        return all.get(all.size() - 1);
    }

    private void putOff(StoredMessage event, long retryAt) {
        assertThat(table().events().putOff(event, new MessageFailure(1, retryAt, "down"), 10))
                .isTrue();
    }

    /** Walks through all keys in small pages, and checks that a lookup finds the same. */
    private List<First> firstOfEachKey(Scope scope) {
        List<First> rows = new ArrayList<>();
        for (long last = KeyRows.NONE; last < KeyRows.HIGHEST; ) {
            KeyRows.Page page = keys().after(scope, last, 2);
            rows.addAll(page.rows());
            last = page.last();
        }
        List<Long> found = rows.stream().map(First::key).distinct().toList();
        assertThat(keys().of(scope, found.isEmpty() ? List.of(1L) : found)).isEqualTo(rows);
        return rows;
    }

    @Test
    void eachKeyGivesItsFirstEventsWhateverItsBacklog() {
        Map<Long, List<Long>> published = new TreeMap<>();
        for (int round = 0; round < 12; round++) {
            for (long key : round == 0 ? List.of(KeyRows.HIGHEST, 9L, 3L, 4L, 8L) : List.of(4L, 9L)) {
                published
                        .computeIfAbsent(key, any -> new ArrayList<>())
                        .add(publish("hook:events", key).id());
            }
        }
        publish("other:events", 5);

        for (int perKey : List.of(1, 3)) {
            assertThat(firstOfEachKey(new Scope("hook:events", List.of(), perKey)))
                    .extracting(First::id)
                    .isEqualTo(published.values().stream()
                            .flatMap(ids -> ids.stream().limit(perKey))
                            .toList());
        }
    }

    @Test
    void aFailedEventComesBeforeTheLaterOnesOfItsKeyUntilItIsGone() {
        StoredMessage failed = publish("hook:events", 1);
        long next = publish("hook:events", 1).id();
        First other = new First(2, publish("hook:events", 2).id(), false, false);
        Scope unordered = new Scope("hook:events", List.of(), 2);

        putOff(failed, 50);
        assertThat(firstOfEachKey(ORDERED)).containsExactly(new First(1, next, false, true), other);
        assertThat(firstOfEachKey(unordered)).containsExactly(new First(1, next, false, true), other);
        assertThat(keys().behind("hook:events", failed.id(), 9)).isOne();
        assertThat(ids(keys().withIds("hook:events", List.of(failed.id(), next))))
                .containsExactly(next);
        table().releaseDelayed(50);
        assertThat(firstOfEachKey(ORDERED)).containsExactly(new First(1, failed.id(), true, false), other);
        putOff(failed, NEVER);
        assertThat(firstOfEachKey(ORDERED)).containsExactly(new First(1, next, false, true), other);
        assertThat(firstOfEachKey(unordered)).containsExactly(new First(1, next, false, false), other);
        table().discard(List.of(failed.id()));
        assertThat(firstOfEachKey(ORDERED)).containsExactly(new First(1, next, false, false), other);
    }

    private StoredMessage publishVariant(long variant) {
        commit(new NewMessage("hook:events", 7, false, new byte[1], 1, null, variant));
        List<StoredMessage> all = table().events().due("hook:events", Set.of(), true, 999);
        return all.get(all.size() - 1);
    }

    private List<Long> mayBegin() {
        return firstOfEachKey(ORDERED).stream()
                .filter(row -> !row.follows())
                .map(First::id)
                .toList();
    }

    @Test
    void unequalKeysWithOneHashHoldBackOnlyTheirOwnEvents() {
        StoredMessage failed = publishVariant(5);
        long behind = publishVariant(5).id();
        assertThat(mayBegin()).containsExactly(failed.id());
        StoredMessage other = publishVariant(6);
        long last = publishVariant(6).id();
        assertThat(mayBegin()).containsExactly(failed.id(), other.id());

        putOff(failed, 50);
        assertThat(mayBegin()).containsExactly(other.id());
        assertThat(keys().behind("hook:events", failed.id(), 9)).isOne();
        table().events().delete(List.of(other));
        table().releaseDelayed(50);
        assertThat(mayBegin()).containsExactly(failed.id(), last);
        assertThat(firstOfEachKey(new Scope("hook:events", List.of(), 2)))
                .extracting(First::id)
                .containsExactly(failed.id(), behind, last);
    }

    /** An earlier release saves no variant, also between the events of this one. */
    @Test
    void anEventWithoutAVariantKeepsItsPlaceAmongAllKeysWithItsHash() {
        StoredMessage first = publishVariant(5);
        StoredMessage old = publishVariant(KeyVariants.ANY);
        List<Long> later = List.of(publishVariant(6).id(), publishVariant(5).id());
        assertThat(mayBegin()).containsExactly(first.id());

        putOff(first, NEVER);
        assertThat(mayBegin()).isEmpty();
        table().discard(List.of(first.id()));
        assertThat(mayBegin()).containsExactly(old.id());
        putOff(old, 50);
        assertThat(mayBegin()).isEmpty();
        assertThat(keys().behind("hook:events", old.id(), 9)).isEqualTo(2);
        table().discard(List.of(old.id()));
        assertThat(mayBegin()).isEqualTo(later);
    }

    @Test
    void theFailedEventsOfOneKeyAreFound() {
        StoredMessage dead = publishVariant(5);
        StoredMessage waiting = publishVariant(KeyVariants.ANY);
        publishVariant(5);
        putOff(dead, NEVER);
        putOff(waiting, 50);
        putOff(publish("hook:events", 2), 50);
        putOff(publish("other:events", 1), 50);

        assertThat(keys().failed("hook:events", 1, 0, 9))
                .map(row -> List.of(row.event().id(), row.variant()))
                .containsExactly(List.of(dead.id(), 5L), List.of(waiting.id(), KeyVariants.ANY));
        assertThat(keys().failed("hook:events", 1, 0, 1)).hasSize(1);
        assertThat(keys().failed("hook:events", 1, dead.id(), 9)).hasSize(1);
    }

    @Test
    void theNewestKeysAreThoseOfTheListenersDueEvents() {
        publish("hook:events", KeyRows.NONE);
        List.of(9L, 3L, 7L).forEach(key -> publish("hook:events", key));
        putOff(publish("hook:events", 4), NEVER);
        publish("other:events", 5);

        assertThat(keys().newest("hook:events", 2)).containsExactly(7L, 3L);
        assertThat(keys().newest("hook:events", 9)).containsExactly(7L, 3L, 9L);
    }

    @Test
    void aDelayedEventAndOneOfAnotherListenerHoldNoKey() {
        commit(new NewMessage("hook:events", 50, true, new byte[1], 1));
        putOff(publish("other:events", 1), NEVER);
        long id = publish("hook:events", 1).id();

        assertThat(firstOfEachKey(ORDERED)).containsExactly(new First(1, id, false, false));
    }

    @Test
    void anEventUnderAFormerNameHoldsItsKey() {
        Scope renamed = new Scope("hook:events", List.of("old:events"), 1);
        long first = publish("old:events", 1).id();
        long second = publish("hook:events", 1).id();

        assertThat(firstOfEachKey(renamed)).containsExactly(new First(1, second, false, true));
        table().events().rename("old:events", "hook:events");
        assertThat(firstOfEachKey(renamed)).containsExactly(new First(1, first, false, false));
    }

    @Test
    void eventsWithoutAKeyGetOneEach() {
        long one = publish("hook:events", KeyRows.NONE).id();
        long two = publish("hook:events", KeyRows.NONE).id();
        assertThat(firstOfEachKey(ORDERED)).isEmpty();

        assertThat(keys().adopt("hook:events")).isTrue();

        assertThat(keys().adopt("hook:events")).isFalse();
        assertThat(firstOfEachKey(ORDERED)).extracting(First::id).containsExactly(one, two);
    }

    @Test
    void aPausedListenerGetsNoEventOfAKey() {
        long id = publish("hook:events", 1).id();
        table().setPaused("hook", true);

        assertThat(keys().withIds("hook:events", List.of(id))).isEmpty();
    }

    private void withName(String name, long until, String... receivers) {
        withName(name, NameRules.SPARES_NOTHING, until, receivers);
    }

    private void withName(String name, long sparedUntil, long until, String... receivers) {
        List<NewMessage> rows = new ArrayList<>(List.of(NewMessage.marker("a:1", name, sparedUntil)));
        for (String receiver : receivers) {
            rows.add(new NewMessage(receiver, Math.max(1, until), until > 0, new byte[1], KeyRows.NONE, name));
        }
        table().insertAll(rows);
    }

    @Test
    void aMarkerRemovesTheRowsWithItsNameThatWait() {
        withName("e1", 50, "a:1", "b:1");
        withName("e2", 50, "a:2");
        withName("e3", 0, "a:3");
        fail(table().first("a:3").orElseThrow(), NEVER);
        withName("e1", 50, "c:1");
        withName("e3", 0);

        assertThat(table().settleNames(10)).isFalse();

        assertThat(table().withMessages(List.of("a:1", "a:2", "a:3", "b:1", "c:1"), true))
                .containsExactlyInAnyOrder("a:2", "c:1");
        List.of("e1", "e2").forEach(name -> withName(name, 0));
        table().settleNames(10);
        assertThat(table().hasAny()).isFalse();
    }

    @Test
    void aRowThatMayBeInAnAttemptStaysUntilTheNextOneAsks() {
        withName("m1", 0, "a:1");
        StoredMessage first = table().first("a:1").orElseThrow();
        assertThat(table().dropIfWithdrawn(first, "m1", 10)).isFalse();
        withName("m1", 0, "a:2");
        table().settleNames(10);

        assertThat(due("a:1")).containsExactly(first.id());
        assertThat(table().dropIfWithdrawn(first, "m1", 10)).isTrue();
        assertThat(due("a:1")).isEmpty();
        assertThat(table().dropIfWithdrawn(table().first("a:2").orElseThrow(), "m1", 10))
                .isFalse();
    }

    @Test
    void whatAMarkerHasSparedStaysUntilOneSparesNothing() {
        List<String> all = List.of("a:1", "b:1", "c:1", "d:1", "e:1");
        withName("e1", 20, "a:1", "b:1");
        table().releaseDelayed(20);
        StoredMessage due = table().first("a:1").orElseThrow();
        table().events().putOff(table().first("b:1").orElseThrow(), until(90), 20);
        withName("e1", 20, 30, "c:1");
        withName("e1", 30, 50, "d:1"); // the sweep has not released c:1 yet
        withName("e1", 20, 50, "e:1");
        table().settleNames(30);

        assertThat(table().dropIfWithdrawn(due, "e1", 30)).isFalse();
        assertThat(table().withMessages(all, true)).containsExactlyInAnyOrder("a:1", "b:1", "c:1", "e:1");

        withName("e1", 0);
        assertThat(table().dropIfWithdrawn(due, "e1", 30)).isTrue();
        assertThat(table().hasAny()).isFalse();
    }

    @Test
    void moreRowsCanBeSparedThanOneStatementReads() {
        String[] receivers = IntStream.range(0, 100).mapToObj(i -> "a:" + i).toArray(String[]::new);
        IntStream.range(0, 51).forEach(round -> withName("e1", 20, 20, receivers));
        withName("e1", 20, 0, "b:1");
        assertThat(table().dropIfWithdrawn(table().first("b:1").orElseThrow(), "e1", 10))
                .isFalse();
        assertThat(table().backlog(10).get("a").delayed()).isEqualTo(5_100);

        withName("e1", 0);
        table().settleNames(10);

        assertThat(table().backlog(10)).doesNotContainKey("a");
    }

    @Test
    void anAttemptSettlesANameWithMoreRowsThanOneStatementReads() {
        withName("m1", 0, "a:1");
        StoredMessage first = table().first("a:1").orElseThrow();
        List<NewMessage> many = Collections.nCopies(
                        100,
                        List.of(
                                NewMessage.marker("a:2", "m1", NameRules.SPARES_NOTHING),
                                new NewMessage("a:2", 50, true, new byte[1], KeyRows.NONE, "m1")))
                .stream()
                .flatMap(List::stream)
                .toList();
        IntStream.range(0, 26).forEach(each -> table().insertAll(many));

        assertThat(table().dropIfWithdrawn(first, "m1", 10)).isTrue();

        assertThat(table().backlog(10).get("a").delayed()).isOne();
    }
}
