package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedChild;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.reactivestreams.tck.TestEnvironment;
import org.reactivestreams.tck.flow.FlowPublisherVerification;

/** Runs the TCK of Reactive Streams, which is written for TestNG. Here an optional rule that is skipped is a failure. */
@Tag("slow")
class ReactiveStreamsTckTest {

    private static SupervisorCluster cluster;

    interface Counting {
        Flow.Publisher<Long> upTo(long count);

        Flow.Publisher<Long> failing();
    }

    @SupervisedChild("counting")
    public static class CountingChild implements Counting, Child {

        @Override
        public Flow.Publisher<Long> upTo(long count) {
            return subscriber -> subscriber.onSubscribe(new Range(subscriber, count));
        }

        @Override
        public Flow.Publisher<Long> failing() {
            SubmissionPublisher<Long> publisher = new SubmissionPublisher<>(Runnable::run, 1);
            publisher.closeExceptionally(new IllegalStateException("as told"));
            return publisher;
        }
    }

    private static final class Range implements Flow.Subscription {

        private final Flow.Subscriber<? super Long> subscriber;
        private long left;

        Range(Flow.Subscriber<? super Long> subscriber, long count) {
            this.subscriber = subscriber;
            this.left = count;
        }

        @Override
        public void request(long count) {
            for (long i = 0; i < count && left > 0; i++) {
                subscriber.onNext(left--);
            }
            if (left == 0) {
                cancel();
                subscriber.onComplete();
            }
        }

        @Override
        public void cancel() {
            left = -1;
        }
    }

    @BeforeAll
    static void start() {
        cluster = SupervisorCluster.builder()
                .nodes(2)
                .childTypes(List.of(CountingChild.class))
                .database(Duration.ofMinutes(2))
                .start();
        DistributedSupervisor host = cluster.supervisor(0);
        host.startChild(
                ChildSpec.of(CountingChild.class).name("counting"),
                host.operations().local().node());
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> localPublisher() {
        return rules(0);
    }

    @TestFactory
    Stream<DynamicTest> remotePublisher() {
        return rules(1);
    }

    private static Stream<DynamicTest> rules(int node) {
        Counting child = cluster.supervisor(node).child("counting", Counting.class);
        FlowPublisherVerification<Long> tck =
                new FlowPublisherVerification<>(new TestEnvironment(3_000, 100, 20), 500) {
                    @Override
                    public Flow.Publisher<Long> createFlowPublisher(long elements) {
                        return child.upTo(elements);
                    }

                    @Override
                    public Flow.Publisher<Long> createFailedFlowPublisher() {
                        return child.failing();
                    }
                };
        List<Method> rules = Stream.of(FlowPublisherVerification.class.getMethods())
                .filter(method -> method.getName().matches("(required|optional|stochastic)_.*"))
                .sorted(Comparator.comparing(Method::getName))
                .toList();
        assertThat(rules).hasSize(31);
        return rules.stream()
                .map(rule -> DynamicTest.dynamicTest(rule.getName(), () -> {
                    tck.setUp();
                    rule.invoke(tck);
                }));
    }
}
