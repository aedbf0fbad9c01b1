package io.github.distributedsupervisor.internal.presence;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.PresenceChange.Reason;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The bounds of feeds and watches, and the cases that the simulation rarely meets. */
class PresenceRulesTest {

    private static final Update.Header HEADER = new Update.Header("a", "node-a", false, 1, 1);

    private final NavigableMap<String, Claim> own = new TreeMap<>();
    private final Watchers watchers = new Watchers();
    private final NameTable table = new NameTable(watchers::changed);

    private static Claim claim(String member, long stamp, String type) {
        return new Claim(stamp, new Claim.Source(member, member, "node-" + member), type, null);
    }

    private static Selection prefix(String text) {
        return new Selection(null, false, false, text, false);
    }

    private Feed openedFeed() {
        Feed feed = new Feed(own, 1, 1_000);
        drain(feed);
        return feed;
    }

    private static List<Update> drain(Feed feed) {
        List<Update> all = new ArrayList<>();
        for (Update next = feed.next(HEADER); next != null; next = feed.next(HEADER)) {
            all.add(next);
            feed.taken();
        }
        return all;
    }

    private static List<String> namesIn(List<Update> updates) {
        return updates.stream()
                .flatMap(update -> update.notices().stream())
                .map(Notice::name)
                .toList();
    }

    @Test
    void aChangeSendsOnlyItselfAndWorkersOnlyOnRequest() {
        IntStream.range(0, 1_000).forEach(i -> own.put("socket:" + i, claim("", i + 1, "")));
        own.put("worker", claim("", 1, "type"));
        Feed feed = new Feed(own, 1, 1_000);

        List<Update> first = drain(feed);
        assertThat(namesIn(first)).hasSize(1_000).doesNotContain("worker");
        assertThat(first).allMatch(update -> update.toEnvelope("").payload().encodedBytes().length < 1_200);
        assertThat(first).filteredOn(Update::complete).containsExactly(first.get(first.size() - 1));

        feed.changed("socket:7", own.remove("socket:7"), new Notice.End(Reason.CLOSED, 8));
        assertThat(namesIn(drain(feed))).containsExactly("socket:7");

        feed.includeWorkers();
        assertThat(namesIn(drain(feed))).contains("worker");
    }

    @Test
    void aFeedKeepsALimitedNumberOfEndsForASilentNode() {
        Feed feed = openedFeed();
        Claim claim = claim("", 1, "");

        for (int i = 0; i < 3 * Feed.MOST_ENDS; i++) {
            feed.changed("socket:" + i, claim, new Notice.End(Reason.CLOSED, 1));
        }

        List<Update> updates = drain(feed);
        assertThat(namesIn(updates)).isEmpty();
        assertThat(updates.get(0).session()).isEqualTo(2);
    }

    @Test
    void aCopyTakesUpdatesOnlyInSequenceAndForgetsWhatANewSessionLeavesOut() {
        Copy copy = new Copy();
        BiFunction<Integer, Integer, Copy.Verdict> admit = (session, sequence) -> copy.admit(
                new Update(session, sequence, HEADER, false, List.of(new Notice("stays", 1, "", null))),
                () -> new HashSet<>(Set.of("stays", "ended")));

        assertThat(admit.apply(5, 1)).isEqualTo(Copy.Verdict.OUT_OF_STEP);
        assertThat(admit.apply(5, 0)).isEqualTo(Copy.Verdict.FIRST);
        assertThat(admit.apply(5, 2)).isEqualTo(Copy.Verdict.OUT_OF_STEP);
        assertThat(admit.apply(5, 1)).isEqualTo(Copy.Verdict.NEXT);
        assertThat(admit.apply(5, 1)).isEqualTo(Copy.Verdict.REPEATED);
        assertThat(admit.apply(6, 0)).isEqualTo(Copy.Verdict.FIRST);
        assertThat(admit.apply(5, 0)).isEqualTo(Copy.Verdict.OUT_OF_STEP);
        assertThat(copy.takeUnconfirmed()).containsExactly("ended");
    }

    @Test
    void anUpdateKeepsItsContentOnTheWire() {
        Update update = new Update(
                5,
                1,
                HEADER,
                true,
                List.of(new Notice("a", 7, "type", new Notice.End(Reason.CRASHED, 0)), new Notice("b", 0, "", null)));

        assertThat(Update.of(update.toEnvelope("sender"))).isEqualTo(update);
    }

    @Test
    void aWatcherThatTakesNothingKeepsNoNamesThatHaveGone() {
        WatchQueue queue = new WatchQueue(table, prefix("socket:"), List.of(), null);
        watchers.add(new Watchers.Watcher(prefix("socket:"), 1, events -> {}), () -> queue);

        for (int i = 0; i < 10_000; i++) {
            table.set("socket:" + i, "a", claim("a", i + 1, ""), null);
            table.set("socket:" + (i - 1), "a", null, Reason.CLOSED);
        }

        assertThat(queue.size()).isOne();
        assertThat(queue.next().name()).isEqualTo("socket:9999");
    }

    @Test
    void theNewsOfASuccessorMayOvertakeThatOfTheEnd() {
        List<String> told = new ArrayList<>();
        Watchers.Watcher watcher = new Watchers.Watcher(
                prefix("feed"),
                10,
                events ->
                        events.forEach(event -> told.add(event.claim().source().nodeName() + " " + event.reason())));
        table.set("feed", "a", claim("a", 1, "type"), null);
        watchers.add(watcher, () -> new WatchQueue(table, prefix("feed"), List.of(), null));
        watchers.request(watcher, Long.MAX_VALUE);
        watchers.serve();

        table.set("feed", "b", claim("b", 2, "type"), null);
        watchers.serve();
        table.set("feed", "a", null, Reason.MOVED);
        watchers.serve();

        assertThat(told).containsExactly("node-a null", "node-a MOVED", "node-b null");
    }

    @Test
    void theWorkersOfAnOldNodeStayWhileItIsSilentAndGoWithIt() {
        Map<String, String> members = new HashMap<>(Map.of("old", "node-old"));
        Queue<CompletableFuture<List<OldNodes.Worker>>> questions = new ArrayDeque<>();
        OldNodes.Listings listings = new OldNodes.Listings() {
            @Override
            public Map<String, String> oldNodes() {
                return members;
            }

            @Override
            public CompletableFuture<List<OldNodes.Worker>> workersOn(String member) {
                CompletableFuture<List<OldNodes.Worker>> answer = new CompletableFuture<>();
                questions.add(answer);
                return answer;
            }
        };
        OldNodes old = new OldNodes(listings, table, Runnable::run, Time.SYSTEM, name -> {});
        List<List<String>> seen = new ArrayList<>();
        Runnable look = () -> seen.add(prefix("").namesIn(table, "").toList());
        OldNodes.Worker feed = new OldNodes.Worker("feed", "type", 1);

        old.afterAsking(look);
        old.afterAsking(look);
        questions.remove().complete(List.of(feed, new OldNodes.Worker("short", "type", 1)));
        questions.remove().complete(List.of(feed));
        old.afterAsking(look);
        questions.remove().completeExceptionally(new IllegalStateException("silent"));
        members.clear();
        old.tick(true);
        old.afterAsking(look);

        assertThat(seen).containsExactly(List.of("feed", "short"), List.of("feed"), List.of("feed"), List.of());
    }

    @Test
    void aPrefixFindsIdsAsTheyWereWrittenAlsoWhenTheyAreStoredInBase64() {
        String packed = EntityName.of("socket", "ü/" + "ä".repeat(60));
        table.set(packed, "a", claim("a", 1, ""), null);
        table.set(EntityName.of("socket", "ü1"), "a", claim("a", 2, ""), null);

        assertThat(packed).startsWith("socket:~~");
        assertThat(prefix("socket:ü/").namesIn(table, "")).containsExactly(packed);
    }
}
