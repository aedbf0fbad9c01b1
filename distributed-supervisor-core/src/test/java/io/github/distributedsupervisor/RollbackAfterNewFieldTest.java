package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.internal.codec.Versions;
import io.github.distributedsupervisor.operations.SavedState;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A deployment adds fields to a state, is rolled back, and is made again. Each node replaces the one before it. */
class RollbackAfterNewFieldTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private static final String CHILDREN = """
            static class Base extends EntityChild<Cart> {
                Base() { super(cart(0, List.of())); }
                public Object onCall(Object message) {
                    List<Line> lines = new ArrayList<>(state().lines());
                    int visits = state().visits();
                    switch ((String) message) {
                        case "add" -> { lines.add(0, line(lines.size() + 1, 1)); setState(cart(visits, lines)); }
                        case "visit" -> setState(cart(visits + 1, lines));
                        case "raise" -> { lines.replaceAll(line -> line(line.n(), line.count() + 1)); setState(cart(visits, lines)); }
                        case "replace" -> { lines.replaceAll(line -> line(9, 1)); setState(cart(99, lines)); }
                        case "fail" -> { setState(cart(99, List.of())); throw new IllegalStateException("on purpose"); }
                        default -> {}
                    }
                    return state().toString();
                }
            }
            @SupervisedEntity(value = "cart", transactional = false) static class Entity extends Base {}
            @Durable static class Worker extends Base {}
            @Durable(false) static class Plain extends Base {}
            static Map<String, java.util.function.Supplier<Child>> types() {
                return Map.of("cart", Entity::new, "worker", Worker::new, "plain", Plain::new);
            }
            static java.util.function.UnaryOperator<Cart> repair() { return c -> cart(7, c.lines()); }
            """;

    private static final String OLD = """
            record Line(int n, int count) {}
            record Cart(int visits, List<Line> lines) {}
            static Line line(int n, int count) { return new Line(n, count); }
            static Cart cart(int visits, List<Line> lines) { return new Cart(visits, lines); }
            """;

    private static final String NEW = """
            enum Tier { GOLD }
            record Line(int n, int count, String note) {}
            record Cart(int visits, List<Line> lines, Tier tier) {}
            static Line line(int n, int count) { return new Line(n, count, "gift"); }
            static Cart cart(int visits, List<Line> lines) { return new Cart(visits, lines, Tier.GOLD); }
            """;

    private final TestDatabase database = new TestDatabase();
    private Versions version;

    private final TestCluster cluster = new TestCluster(builder -> {
        version.<Map<String, Supplier<Child>>>get("types")
                .forEach((type, maker) -> builder.childType(type, new Factory(maker, classOf(type))));
        return database.serve(builder).classLoader(version.loader()).messagePackage("shop");
    });

    private record Factory(Supplier<Child> maker, Class<?> type) implements ChildFactory {
        @Override
        public Child create(List<@Nullable Object> arguments) {
            return maker.get();
        }

        @Override
        public Optional<Class<?>> childClass() {
            return Optional.of(type);
        }
    }

    private Class<?> classOf(String type) {
        return version.<Map<String, Supplier<Child>>>get("types")
                .get(type)
                .get()
                .getClass();
    }

    @Test
    void allChildrenAnswerAndTheFieldsKeepTheirValues(@TempDir Path folder) {
        Versions updated = Versions.compile(folder, CHILDREN + NEW);
        try (cluster) {
            deploy(updated);
            cluster.first().startChild(ChildSpec.of("cart").name("cart:1"));
            cluster.first().startChild(ChildSpec.of("cart").name("cart:2").passivateAfter(Duration.ofMillis(100)));
            cluster.first().startChild(ChildSpec.of("worker").name("worker").intensity(0, Duration.ofHours(1)));
            cluster.first().startChild(ChildSpec.of("plain").name("plain"));
            List.of("cart:1", "cart:2", "worker", "plain").forEach(name -> call(name, "add"));

            deploy(Versions.compile(folder, CHILDREN + OLD));
            changeAndRollBack("cart:1");
            call("cart:2", "visit");
            awaitStatus("cart:2", ChildStatus.PASSIVE);
            call("cart:2", "visit");
            call("plain", "visit");
            repair("worker");

            deploy(updated);
            assertThat(call("cart:1", "show"))
                    .isEqualTo(
                            "Cart[visits=1, lines=[Line[n=2, count=2, note=null], Line[n=1, count=2, note=gift]], tier=GOLD]");
            assertThat(call("cart:2", "show"))
                    .isEqualTo("Cart[visits=2, lines=[Line[n=1, count=1, note=gift]], tier=GOLD]");
            assertThat(call("worker", "show"))
                    .isEqualTo("Cart[visits=7, lines=[Line[n=1, count=1, note=gift]], tier=GOLD]");
            assertThat(call("plain", "show"))
                    .isEqualTo("Cart[visits=1, lines=[Line[n=1, count=1, note=gift]], tier=GOLD]");
        }
    }

    private void changeAndRollBack(String name) {
        assertThat(call(name, "show")).isEqualTo("Cart[visits=0, lines=[Line[n=1, count=1]]]");
        String unchanged = stateOf(name).version();
        call(name, "show");
        assertThat(stateOf(name).version()).as("a read saves nothing").isEqualTo(unchanged);
        call(name, "add");
        call(name, "raise");
        assertThatThrownBy(() -> call(name, "fail")).hasMessageContaining("on purpose");
        assertThatThrownBy(() -> call(name, "replace")).hasMessageContainingAll("'note'", "replaces");
        assertThat(call(name, "visit")).isEqualTo("Cart[visits=1, lines=[Line[n=2, count=2], Line[n=1, count=2]]]");
    }

    private void repair(String name) {
        assertThatThrownBy(() -> call(name, "fail")).hasMessageContaining("on purpose");
        awaitStatus(name, ChildStatus.QUARANTINED);
        SavedState saved = stateOf(name);
        assertThat(saved.problem()).isNull();
        assertThat(String.valueOf(saved.tree())).contains("tier").doesNotContain("GOLD");
        Object repaired = version.<UnaryOperator<Object>>get("repair").apply(saved.value());
        cluster.first().operations().replaceState(name, saved.version(), repaired);
        cluster.first().releaseFromQuarantine(name);
    }

    private void deploy(Versions next) {
        version = next;
        cluster.add();
        if (cluster.nodes.size() > 1) {
            await().until(cluster::partitionsSpread);
            cluster.nodes.remove(0).leave();
        }
    }

    private String call(String name, String message) {
        return cluster.first().call(name, message, TIMEOUT);
    }

    private SavedState stateOf(String name) {
        return cluster.first().operations().state(name).orElseThrow();
    }

    private void awaitStatus(String name, ChildStatus status) {
        await().until(() -> cluster.first().whereis(name).orElseThrow().status() == status);
    }
}
