package io.github.distributedsupervisor.internal.calls.content;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.NameRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HandledNamesTest {

    private static final long NOW = 5_000;
    private static final int LARGEST_BATCH = 1_000;
    private static final HandledNames NOBODY = HandledNames.of(Map.of(), NOW);

    private static String stored(String name) {
        return NameRules.stored(NameRules.OF_EVENT, null, name);
    }

    private static Map<String, String> headersOf(HandledNames sender) {
        Map<String, String> headers = new HashMap<>();
        sender.addTo(headers);
        return headers;
    }

    private static HandledNames attempt(String name, HandledNames sender) {
        Map<String, String> headers = headersOf(sender);
        headers.put(MessageContent.NAME, stored(name));
        return HandledNames.of(headers, NOW);
    }

    private static long countSpared(HandledNames code, List<String> names) {
        Runnable leave = HandledNames.restore(headersOf(code));
        try {
            return names.stream()
                    .filter(name -> HandledNames.sparedUntil(stored(name)) == NOW)
                    .count();
        } finally {
            leave.run();
        }
    }

    private static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "round/" + i).toList();
    }

    @Test
    void aBatchSparesItsOwnNamesHoweverManyItsSendersHad() {
        List<String> own = names(LARGEST_BATCH);

        HandledNames batch = HandledNames.together(own.stream()
                .map(name -> attempt(name, attempt("before " + name, NOBODY)))
                .toList());

        assertThat(countSpared(batch, own)).isEqualTo(LARGEST_BATCH);
    }

    @Test
    void theReceiverOfANamedMessageSparesAllNamesOfTheBatchThatHasSentIt() {
        List<String> own = names(LARGEST_BATCH);
        HandledNames batch = HandledNames.together(
                own.stream().map(name -> attempt(name, NOBODY)).toList());

        assertThat(countSpared(attempt("plan", batch), own)).isEqualTo(LARGEST_BATCH);
    }

    @Test
    void aLongChainForgetsItsOldestNames() {
        List<String> all = names(1_200);
        HandledNames last = NOBODY;
        for (String name : all) {
            last = attempt(name, last);
        }

        assertThat(countSpared(last, all.subList(0, 100))).isZero();
        assertThat(countSpared(last, all.subList(1_190, 1_200))).isEqualTo(10);
    }
}
