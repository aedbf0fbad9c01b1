package io.github.distributedsupervisor;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** What callers can do with a connection. */
interface Socket {

    String id();

    void fail(String why);

    void overflow();

    void checked() throws IOException;

    @Cast
    void note(int number);

    CompletableFuture<String> ask();

    Flow.Publisher<String> readings();

    final class Open implements Socket, AutoCloseable {
        final List<Integer> notes = new CopyOnWriteArrayList<>();
        final CompletableFuture<String> answer = new CompletableFuture<>();
        final SubmissionPublisher<String> readings = new SubmissionPublisher<>();
        final AtomicInteger closes = new AtomicInteger();
        private final Supplier<String> id;

        Open(String id) {
            this(() -> id);
        }

        Open(Supplier<String> id) {
            this.id = id;
        }

        @Override
        public String id() {
            return id.get();
        }

        @Override
        public void fail(String why) {
            throw new IllegalStateException(why);
        }

        @Override
        public void overflow() {
            throw new AssertionError("an error");
        }

        @Override
        public void checked() throws IOException {
            throw new IOException("broken pipe");
        }

        @Override
        public void note(int number) {
            notes.add(number);
        }

        @Override
        public CompletableFuture<String> ask() {
            return answer;
        }

        @Override
        public Flow.Publisher<String> readings() {
            return readings;
        }

        @Override
        public void close() {
            closes.incrementAndGet();
        }
    }
}
