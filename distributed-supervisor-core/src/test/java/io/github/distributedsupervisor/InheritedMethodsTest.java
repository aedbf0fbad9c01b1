package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls the same methods on a plain object (-1), and on a child from another node (0) and from its own (1). */
@NullMarked
class InheritedMethodsTest {

    interface Source<T> extends Supplier<T> {}

    interface Reading<T> {
        T read();
    }

    interface Gauge extends Reading<CompletableFuture<Integer>> {
        @Override
        CompletableFuture<Integer> read();
    }

    interface Meter
            extends Runnable, IntSupplier, Function<String, Integer>, Closeable, Source<CompletableFuture<String>> {}

    abstract static class Base implements Callable<String> {
        @Override
        public String call() {
            return "called";
        }
    }

    static class MeterChild extends Base implements Meter, Gauge, Child {
        private int count;

        @Override
        public CompletableFuture<Integer> read() {
            return CompletableFuture.completedFuture(count);
        }

        @Override
        public void run() {
            count++;
        }

        @Override
        public int getAsInt() {
            return count;
        }

        @Override
        public Integer apply(String text) {
            return text.length() + count;
        }

        @Override
        public CompletableFuture<String> get() {
            return CompletableFuture.completedFuture("count " + count);
        }

        @Override
        public void close() throws IOException {
            throw new IOException("in use");
        }
    }

    private static TestCluster cluster;
    private static int meters;

    @BeforeAll
    static void startTwoNodes() {
        cluster = TestCluster.of(2, builder -> builder.childType(MeterChild.class));
        await().until(() -> cluster.nodes.stream()
                .allMatch(node -> node.supervisor().nodes().size() == 2));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static <T> T meter(int from, Class<T> type) {
        if (from < 0) {
            return type.cast(new MeterChild());
        }
        TestCluster.Node host = cluster.nodes.get(1);
        String name = "meter-" + meters++;
        host.supervisor().startChild(ChildSpec.of(MeterChild.class).name(name), host.self());
        return cluster.nodes.get(from).supervisor().child(name, type);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void callsMethodsThatTheJdkDeclares(int from) {
        Meter meter = meter(from, Meter.class);

        meter.run();

        assertThat(meter.getAsInt()).isEqualTo(1);
        assertThat(meter.apply("ab")).isEqualTo(3);
        assertThatThrownBy(meter::close).isExactlyInstanceOf(IOException.class).hasMessage("in use");
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void callsByAnInterfaceOfTheJdkThatASuperclassImplements(int from) throws Exception {
        assertThat(meter(from, Callable.class).call()).isEqualTo("called");
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void typeArgumentCanBeAFuture(int from) throws Exception {
        assertThat(meter(from, Meter.class).get().get()).isEqualTo("count 0");
        Gauge gauge = meter(from, Gauge.class);
        Reading<CompletableFuture<Integer>> reading = gauge;
        assertThat(gauge.read().get()).isZero();
        assertThat(reading.read().get()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void functionsCanBeComposed(int from) {
        assertThat(meter(from, Meter.class).andThen(length -> length * 2).apply("ab"))
                .isEqualTo(4);
    }
}
