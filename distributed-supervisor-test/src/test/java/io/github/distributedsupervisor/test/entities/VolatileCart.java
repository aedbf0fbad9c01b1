package io.github.distributedsupervisor.test.entities;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.ChildReplyException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

@SupervisedChild(value = "volatile", onDemand = true)
@Durable(false)
class VolatileCart implements Cart, Child, Stateful<List<String>> {

    static final Semaphore HANGS = new Semaphore(0);
    static final AtomicBoolean PROVIDER_IS_DOWN = new AtomicBoolean();

    CompletableFuture<String> later;
    final CompletableFuture<String> waiting = new CompletableFuture<>();
    private List<String> lines = new ArrayList<>();
    private ChildContext context;

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
        if (context.id().equals("stillborn")) {
            context.terminate();
        }
    }

    @Override
    public int add(String article) {
        lines.add(article);
        return lines.size();
    }

    @Override
    public CompletableFuture<Integer> addAsync(String article) {
        return CompletableFuture.completedFuture(add(article));
    }

    @Override
    public int addPlainly(String article) {
        return add(article);
    }

    @Override
    public int addAll(String key, Set<String> articles) throws SoldOut {
        if (articles.contains("rare")) {
            throw new SoldOut(lines.size());
        }
        lines.addAll(articles);
        return lines.size();
    }

    @Override
    public int addForAnHour(UUID key) {
        return add("hour");
    }

    @Override
    public CompletableFuture<String> addAnd(String key, String action) {
        if (action.equals("ask") && PROVIDER_IS_DOWN.get()) {
            return CompletableFuture.failedFuture(new RetryLaterException("the provider is down"));
        }
        add(action);
        if (action.contains("save")) {
            context.checkpoint();
        }

        if (action.contains("end")) {
            context.terminate();
        }
        if (action.contains("ask") && PROVIDER_IS_DOWN.get()) {
            throw new RetryLaterException("the provider is down");
        }
        if (action.endsWith("in " + context.incarnation())) {
            return hang(action);
        }
        if (action.equals("decline")) {
            throw new ChildReplyException("no".repeat(3_000));
        }
        if (action.contains("soon")) {
            CompletableFuture<String> soon = new CompletableFuture<>();
            later = soon;
            return soon;
        }
        if (action.contains("crash")) {
            throw new IllegalStateException("told to");
        }
        return action.contains("wait")
                ? waiting
                : CompletableFuture.completedFuture(action.repeat(action.equals("large") ? 1_000 : 1));
    }

    private static CompletableFuture<String> hang(String how) {
        HANGS.release();
        if (how.contains("future")) {
            return new CompletableFuture<>();
        }
        if (how.contains("deaf")) {
            return CompletableFuture.completedFuture(new CompletableFuture<String>()
                    .completeOnTimeout(how, 1_500, TimeUnit.MILLISECONDS)
                    .join());
        }
        try {
            new CountDownLatch(1).await();
            throw new AssertionError();
        } catch (InterruptedException e) {
            return CompletableFuture.failedFuture(how.contains("checked") ? e : new IllegalStateException(e));
        }
    }

    @Override
    public List<String> checkOut(String key) {
        context.terminate();
        return lines;
    }

    @Override
    public int abandon() {
        context.terminate();
        return lines.size();
    }

    @Override
    public void endIn(Duration delay) {
        context.remind("end", delay);
    }

    @Override
    public void onSchedule(Due due) {
        context.terminate();
    }

    @Override
    public Object onCall(Object message) {
        return abandon();
    }

    @Override
    public void finishWaiting() {
        waiting.complete("finished");
    }

    @Override
    public List<String> articles() {
        return lines;
    }

    @Override
    public String id() {
        return context.id();
    }

    @Override
    public List<String> captureState() {
        return lines;
    }

    @Override
    public void restoreState(List<String> saved) {
        lines = saved;
    }
}
