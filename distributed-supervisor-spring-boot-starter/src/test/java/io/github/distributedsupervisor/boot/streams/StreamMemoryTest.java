package io.github.distributedsupervisor.boot.streams;

import static io.github.distributedsupervisor.boot.streams.StageChild.script;
import static io.github.distributedsupervisor.boot.streams.Theatre.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;

/** Both nodes share one heap of 256 MB. */
@Tag("slow")
class StreamMemoryTest {

    private static final AtomicInteger SOURCES = new AtomicInteger();
    private static final String ENDLESS =
            script(child -> counted(Flux.generate(sink -> sink.next("x".repeat(200) + child.increment()))));

    @Test
    void streamsFitIntoASmallHeap(@TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        Process process = Jvm.of(System.getProperty("java.class.path"), StreamMemoryTest.class, "")
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean ended = process.waitFor(8, TimeUnit.MINUTES);
            System.out.println(Files.readString(output));
            assertThat(ended).isTrue();
            assertThat(process.exitValue()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    public static void main(String[] arguments) {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
        Theatre theatre = new Theatre();
        Stage stage = theatre.start(1);
        heap("at first");
        stalledReaders(theatre, 1);
        stalledReaders(theatre, 10_000);
        readersOfOneSource(theatre);
        long before = heap("before the cancelled subscriptions");
        for (int node = 0; node < 2; node++) {
            cancelledSubscriptions(theatre.from(node));
        }
        stage.count();
        awaitNothingLeft(theatre);
        assertThat(heap("after them") - before).isLessThan(2_000_000);
        Runtime.getRuntime().halt(0);
    }

    private static Flux<?> counted(Flux<?> source) {
        return source.doOnSubscribe(each -> SOURCES.incrementAndGet()).doOnCancel(SOURCES::decrementAndGet);
    }

    private static List<Viewer> open(Stage stage, String script, int count, long demand) {
        List<Viewer> viewers = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            viewers.add(Viewer.of(stage.stream(script), demand));
            if (i % 1_000 == 0) {
                stage.count();
            }
        }
        return viewers;
    }

    private static void stalledReaders(Theatre theatre, int count) {
        Stage stage = theatre.from(1);
        List<Viewer> viewers = open(stage, ENDLESS, count, 1);
        awaitAll(viewers, 1);
        AtomicInteger made = new AtomicInteger();
        await().during(Duration.ofSeconds(5)).until(() -> made.getAndSet(stage.count()) == made.get());
        heap(count + " stalled readers, " + made + " elements made");
        assertThat(stage.stream(ENDLESS).take(1_000).count().block()).isEqualTo(1_000);
        viewers.forEach(viewer -> viewer.request(9));
        awaitAll(viewers, 10);
        viewers.forEach(Viewer::cancel);
        awaitNothingLeft(theatre);
    }

    private static void readersOfOneSource(Theatre theatre) {
        Stage stage = theatre.from(1);
        List<Viewer> viewers = open(stage, script(child -> counted(child.counts.asFlux())), 10_000, Long.MAX_VALUE);
        heap("10000 open streams");
        for (int i = 0; i < 10; i++) {
            stage.run(script(StageChild::increment));
        }
        awaitAll(viewers, 10);
        viewers.forEach(Viewer::cancel);
        awaitNothingLeft(theatre);
    }

    /** Half are cancelled on their way, and half after their first element. */
    private static void cancelledSubscriptions(Stage stage) {
        Flux<Object> stream = stage.stream(script(child -> counted(Flux.never().startWith(1, 2))));
        Flux<Object> firsts = Flux.range(0, 50_000)
                .doOnNext(each -> stream.subscribe().dispose())
                .flatMap(each -> stream.next());
        assertThat(firsts.count().block()).isEqualTo(50_000);
    }

    private static void awaitAll(List<Viewer> viewers, int elements) {
        await().until(() ->
                viewers.stream().allMatch(viewer -> viewer.seen.size() == elements || viewer.failure != null));
        assertThat(viewers.stream()
                        .map(viewer -> viewer.failure)
                        .filter(Objects::nonNull)
                        .limit(1))
                .isEmpty();
    }

    private static void awaitNothingLeft(Theatre theatre) {
        theatre.awaitNothingLeft();
        soon().until(() -> SOURCES.get() == 0);
    }

    private static long heap(String when) {
        for (int i = 0; i < 4; i++) {
            System.gc(); // only each fourth collection compacts the whole heap
        }
        long used = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        System.out.printf("SEEN %s: %.1f MB%n", when, used / 1e6);
        return used;
    }
}
