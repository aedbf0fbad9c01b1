package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a typical mistake with a first child, the exception message says what to do. */
class FirstMistakesTest {

    interface Cart {
        int add(String item);
    }

    interface Prices {
        Stream<String> all();
    }

    static final class Till {
        int sum = 7;
        Thread owner = Thread.currentThread();

        final class Receipt {
            int total() {
                return sum;
            }
        }
    }

    static final class Drawer {
        int sum = 7;
        transient Thread owner = Thread.currentThread();
    }

    /** Has the method of {@link Cart}, but does not implement the interface. */
    static class CartChild implements Child {
        public int add(String item) {
            return 1;
        }

        @Override
        public void onCast(Object message) {}
    }

    private static TestCluster cluster;
    private static DistributedSupervisor supervisor;

    @BeforeAll
    static void start() {
        cluster = TestCluster.of(1, node -> node.childType(CartChild.class));
        supervisor = cluster.first();
        supervisor.startChild(ChildSpec.of(CartChild.class).name("cart"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void callToMissingChildSaysToStartIt() {
        assertThatThrownBy(() -> supervisor.child("none", Cart.class).add("tea"))
                .isInstanceOf(ChildNotFoundException.class)
                .hasMessageContaining("start it first, for example with getOrStart")
                .hasMessageContaining("Declared children");
    }

    @Test
    void startFailureStackTraceContainsCaller() {
        assertThatThrownBy(() -> supervisor.startChild(
                        ChildSpec.of(CartChild.class).name("cart-2").args("tea")))
                .isInstanceOf(ChildStartException.class)
                .satisfies(failure -> assertThat(failure.getStackTrace())
                        .anyMatch(line -> line.getClassName().startsWith(FirstMistakesTest.class.getName())));
    }

    @Test
    void callFailsWhenChildLacksInterface() {
        assertThatThrownBy(() -> supervisor.child("cart", Cart.class).add("tea"))
                .hasMessageContaining("let the class implement the interface by which you call it");
    }

    @Test
    void streamAsReturnTypeIsRefused() {
        assertThatThrownBy(() -> supervisor.child("cart", Prices.class))
                .hasMessageContaining("a child answers a call once. Return a List");
    }

    @Test
    void messageWithoutHandler() {
        assertThatThrownBy(() -> supervisor.call("cart", "tea")).hasMessageContaining("override onCall");
    }

    @Test
    void lambdaMessageIsRefused() {
        Runnable lambda = () -> {};
        assertThatThrownBy(() -> supervisor.cast("cart", lambda))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining("a lambda expression cannot be sent")
                .hasMessageNotContaining("message-packages");
    }

    @Test
    void messageOfInnerClassIsRefused() {
        assertThatThrownBy(() -> supervisor.cast("cart", new Till().new Receipt()))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining("make the class static")
                .hasMessageNotContaining("message-packages");
    }

    @Test
    void messageWithThreadFieldIsRefused() {
        assertThatThrownBy(() -> supervisor.cast("cart", new Till()))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining("it contains a java.lang.Thread")
                .hasMessageContaining("make that field transient");
        supervisor.cast("cart", new Drawer());
    }

    @Tag("slow")
    @Test
    void callAfterLossOfQuorumNamesMinNodes() {
        try (TestCluster two = TestCluster.of(2, node -> node.quorum(Quorum.parse("2")))) {
            two.startCounters(4);
            two.nodes.remove(1).crash();
            for (int i = 0; i < 4; i++) {
                String child = "counter-" + i;
                await().untilAsserted(() -> assertThatThrownBy(
                                () -> two.first().call(child, "get", Duration.ofMillis(300)))
                        .isInstanceOf(ChildUnavailableException.class)
                        .hasMessageContaining("min-nodes requires 2 nodes"));
            }
        }
    }

    @Test
    void fewerNodesThanMinNodes() {
        try (TestCluster alone =
                TestCluster.of(1, node -> node.quorum(Quorum.parse("2")).startTimeout(Duration.ofSeconds(2)))) {
            assertThatThrownBy(() -> alone.first()
                            .startChild(ChildSpec.of(LibraryChild.class).name("a")))
                    .isInstanceOf(ChildUnavailableException.class)
                    .hasMessageContaining("min-nodes requires 2 nodes that reach each other, and there is only 1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"majorty", "two"})
    void misspeltQuorum(String text) {
        assertThatThrownBy(() -> Quorum.parse(text))
                .hasMessage("min-nodes must be 'majority' or a number of nodes, but is '" + text + "'");
    }
}
