package io.github.distributedsupervisor.internal.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WindowTest implements ControlThread {

    private final List<Runnable> timers = new ArrayList<>();
    private final Map<String, Runnable> begun = new LinkedHashMap<>();
    private int limit = 2;
    private final Window window = new Window(this, () -> limit, 500);

    private boolean add(String name, boolean first) {
        return window.add(name, first, ended -> begun.put(name, ended));
    }

    private void add(String... names) {
        Stream.of(names).forEach(name -> add(name, false));
    }

    @Test
    void nextTaskBeginsWhenOneHasEnded() {
        add("a", "b", "c", "d");
        assertThat(window.isBackedUp()).isTrue();

        begun.get("b").run();
        begun.get("b").run();

        assertThat(begun).containsOnlyKeys("a", "b", "c");
    }

    @Test
    void urgentTasksGoFirst() {
        add("a", "b", "c", "d");
        window.hurry("d");
        add("e", true);

        limit = 5;
        window.open();

        assertThat(begun.keySet()).containsExactly("a", "b", "d", "e", "c");
        assertThat(window.isBackedUp()).isFalse();
    }

    @Test
    void slowTasksHoldUpOthersOnlyBrieflyAndAreNotBegunTwice() {
        add("a", "b", "c");

        timers.remove(0).run();
        assertThat(begun).hasSize(2);
        timers.remove(0).run();

        assertThat(begun).hasSize(3);
        assertThat(add("a", false)).isFalse();
    }

    @Test
    void manyTasksThatEndAtOnceNeedNoDeepStack() {
        limit = 0;
        AtomicInteger ran = new AtomicInteger();
        for (int i = 0; i < 100_000; i++) {
            window.add("task-" + i, false, ended -> {
                ran.incrementAndGet();
                ended.run();
            });
        }

        limit = 1;
        window.open();

        assertThat(ran).hasValue(100_000);
    }

    @Override
    public Timer control() {
        return RecordedTimers.to((millis, action) -> timers.add(action));
    }

    @Override
    public Timer timer() {
        throw new UnsupportedOperationException();
    }
}
