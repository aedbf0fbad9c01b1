package io.github.distributedsupervisor.boot.optional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.internal.streams.MonoAnswer;
import io.github.distributedsupervisor.internal.support.LaterAnswer;
import io.github.distributedsupervisor.test.ChildProbe;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** Methods of children can return a {@code Mono}. */
class MonoAnswerTest {

    static class Full extends Exception {
        private static final long serialVersionUID = 1L;

        Full(String message) {
            super(message);
        }
    }

    interface Room {
        Mono<Integer> join(String user) throws Full;

        Mono<String> nobody();
    }

    @SupervisedChild("mono-room")
    static class RoomChild implements Room, Child {
        private int users;

        @Override
        public Mono<Integer> join(String user) {
            return user.isEmpty()
                    ? Mono.error(new Full("no place"))
                    : Mono.delay(Duration.ofMillis(5)).map(tick -> ++users);
        }

        @Override
        public Mono<String> nobody() {
            return Mono.empty();
        }
    }

    @Test
    void eachSubscriptionCallsTheChildOnce() {
        try (SupervisorCluster cluster = SupervisorCluster.builder()
                .nodes(2)
                .childTypes(List.of(RoomChild.class))
                .start()) {
            cluster.supervisor(0).startChild(ChildSpec.of(RoomChild.class).name("room"));
            for (int node = 0; node < 2; node++) {
                Room room = cluster.supervisor(node).child("room", Room.class);
                Mono<Integer> join = joined(room, "Ann");
                assertThat(join.block()).isEqualTo(1 + 2 * node);
                assertThat(join.block()).isEqualTo(2 + 2 * node);
                assertThat(room.nobody().block()).isNull();
                assertThatThrownBy(() -> joined(room, "").block()).hasCauseInstanceOf(Full.class);
            }
        }
    }

    @Test
    void probeReturnsMono() {
        Room room = ChildProbe.of(RoomChild.class).start().as(Room.class);
        assertThat(room.nobody().block()).isNull();
    }

    private static Mono<Integer> joined(Room room, String user) {
        try {
            return room.join(user);
        } catch (Full e) {
            throw new AssertionError("thrown before the subscription", e);
        }
    }

    @Test
    void worksWithoutReactor() throws Exception {
        URL[] classes = {
            MonoAnswer.class.getProtectionDomain().getCodeSource().getLocation(),
            LaterAnswer.class.getProtectionDomain().getCodeSource().getLocation()
        };
        try (URLClassLoader withoutReactor = new URLClassLoader(classes, ClassLoader.getPlatformClassLoader())) {
            Object answer = withoutReactor
                    .loadClass(MonoAnswer.class.getName())
                    .getConstructor()
                    .newInstance();
            assertThat(answer.getClass().getMethod("supports", Class.class).invoke(answer, String.class))
                    .isEqualTo(false);
        }
    }
}
