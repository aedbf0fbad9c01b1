package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisorNode;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Supplier;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;

/** Streams quotes without end, and returns each message to its sender. */
@SupervisedChild("quotes")
public class QuotesChild implements Child, Supplier<Flow.Publisher<Quote>> {

    interface Quotes extends Supplier<Flow.Publisher<Quote>> {}

    @Override
    public Object onCall(Object message) {
        return message;
    }

    @Override
    public Flow.Publisher<Quote> get() {
        return JdkFlowAdapter.publisherToFlowPublisher(
                Flux.range(0, Integer.MAX_VALUE).map(Quote::any));
    }

    /** Starts such a child on another node. */
    static QuoteSource startElsewhere(DistributedSupervisor supervisor) {
        SupervisorNode other = supervisor.nodes().stream()
                .filter(node -> !node.local())
                .findFirst()
                .orElseThrow();
        ChildRef child = supervisor.startChild(ChildSpec.of(QuotesChild.class), other);
        return new QuoteSource() {
            @Override
            public Runnable open(Consumer<Quote> reader) {
                return JdkFlowAdapter.flowPublisherToFlux(child.as(Quotes.class).get())
                        .subscribe(reader)::dispose;
            }

            @Override
            public void call(long number) {
                child.call(Quote.any(number));
            }
        };
    }
}
