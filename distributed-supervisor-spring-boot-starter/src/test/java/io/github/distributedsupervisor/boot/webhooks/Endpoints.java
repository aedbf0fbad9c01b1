package io.github.distributedsupervisor.boot.webhooks;

import io.github.distributedsupervisor.boot.webhooks.Webhooks.Export;
import io.github.distributedsupervisor.boot.webhooks.Webhooks.Notice;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** The other side of the webhooks. It notes the calls, and how many overlap. */
final class Endpoints implements Webhooks.Client {

    interface Behaviour {
        void answer(String key, int number) throws Exception;
    }

    volatile Behaviour behaviour = (key, number) -> {};

    /** The most calls at once, for each key and under "" for all. */
    final Map<String, Integer> peaks = new ConcurrentHashMap<>();

    private final Map<String, Integer> open = new ConcurrentHashMap<>();
    private final Map<String, List<Integer>> accepted = new ConcurrentHashMap<>();

    @Override
    public void post(Notice notice, String idempotencyKey) throws Exception {
        call(notice.endpoint(), notice.number());
    }

    @Override
    public void upload(Export export) throws Exception {
        call(export.tenant(), export.number());
    }

    void call(String key, int number) throws Exception {
        List.of(key, "").forEach(each -> peaks.merge(each, open.merge(each, 1, Integer::sum), Math::max));
        try {
            behaviour.answer(key, number);
            accepted.computeIfAbsent(key, any -> new CopyOnWriteArrayList<>()).add(number);
        } finally {
            List.of(key, "").forEach(each -> open.merge(each, -1, Integer::sum));
        }
    }

    int open() {
        return open.getOrDefault("", 0);
    }

    List<Integer> acceptedBy(String key) {
        return accepted.getOrDefault(key, List.of());
    }

    int accepted() {
        return accepted.values().stream().mapToInt(List::size).sum();
    }

    static List<Integer> upTo(int count) {
        return IntStream.range(0, count).boxed().toList();
    }
}
