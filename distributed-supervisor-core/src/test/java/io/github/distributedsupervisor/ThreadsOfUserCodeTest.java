package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.spi.MessageCodec;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Code of the application may hang, so it never runs on the threads that the supervisor needs. */
class ThreadsOfUserCodeTest {

    private static final Set<String> SEEN = ConcurrentHashMap.newKeySet();

    private final TestCluster cluster = TestCluster.of(
            2,
            builder -> builder.childType(TellingChild.class)
                    .onDemand(ChildSpec.of(TellingChild.class).args("well"))
                    .placement(ThreadsOfUserCodeTest::choose)
                    .codec(new TellingCodec()));

    private static void seen() {
        SEEN.add(Thread.currentThread().getName());
    }

    private static String choose(PlacementStrategy.Request request) {
        seen();
        return request.candidates().get(0).id();
    }

    private static final class TellingException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            seen();
            return "as told";
        }
    }

    @SupervisedChild("telling")
    static class TellingChild implements Child {

        private final String how;

        TellingChild(String how) {
            this.how = how;
            seen();
        }

        @Override
        public void onStart(ChildContext context) {
            if (how.equals("badly")) {
                throw new TellingException();
            }
        }

        @Override
        public void onCast(Object message) {
            throw new TellingException();
        }

        @Override
        public Object onCall(Object message) {
            return message;
        }
    }

    private static final class TellingCodec implements MessageCodec {

        private final MessageCodec codec = new DefaultCodec(ThreadsOfUserCodeTest.class.getClassLoader(), Set.of());

        @Override
        public byte[] encode(@Nullable Object value) {
            seen();
            return codec.encode(value);
        }

        @Override
        public @Nullable Object decode(byte[] bytes) {
            seen();
            return codec.decode(bytes);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
        SEEN.clear();
    }

    @Test
    void userCodeNeverRunsOnControlOrTimerThreads() {
        DistributedSupervisor supervisor = cluster.first();

        assertThatThrownBy(() -> supervisor.startChild(
                        ChildSpec.of(TellingChild.class).name("bad").args("badly")))
                .isInstanceOf(ChildStartException.class);
        for (TestCluster.Node node : cluster.nodes) { // the child is on another node for one of them
            assertThat(node.supervisor().<String>call("telling:one", "hello")).isEqualTo("hello");
        }
        long before = supervisor.whereis("telling:one").orElseThrow().incarnation();
        supervisor.cast("telling:one", "crash");
        await().until(() -> supervisor.whereis("telling:one").orElseThrow().incarnation() > before);

        assertThat(SEEN).isNotEmpty().noneMatch(thread -> thread.matches(".*-(control|timer|reconcile|lease).*"));
    }
}
