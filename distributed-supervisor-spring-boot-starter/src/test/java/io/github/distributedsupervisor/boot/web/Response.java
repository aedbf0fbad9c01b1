package io.github.distributedsupervisor.boot.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodySubscribers;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Flow;
import org.springframework.context.ApplicationContext;

/** A response that is read as it arrives. */
final class Response implements Flow.Subscriber<String> {

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final CompletableFuture<?> end;

    Response(ApplicationContext server, String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(
                        "http://127.0.0.1:" + server.getEnvironment().getProperty("local.server.port") + path))
                .header("Accept", "text/event-stream");
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        end = CLIENT.sendAsync(request.build(), head -> {
            status.complete(head.statusCode());
            return BodySubscribers.fromLineSubscriber(this);
        });
    }

    int status() {
        await().until(status::isDone);
        return status.join();
    }

    Response awaitText(String part) {
        await().untilAsserted(() -> assertThat(String.join("", lines)).contains(part));
        return this;
    }

    /** The text of a response with status 200 that the server has ended in order. */
    String awaitEnd() {
        assertThat(status()).isEqualTo(200);
        assertThat(awaitBreak()).as("the connection is broken").isFalse();
        return String.join("", lines);
    }

    boolean awaitBreak() {
        await().until(end::isDone);
        return end.isCompletedExceptionally();
    }

    void closeConnection() {
        subscription.join().cancel();
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription.complete(given);
        given.request(Long.MAX_VALUE);
    }

    /** The space after the name of a field is optional. */
    @Override
    public void onNext(String line) {
        lines.add(line.replaceFirst("^(\\w*): ", "$1:") + "\n");
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onComplete() {}
}
