package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.operations.EventKey;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.FailedPage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.operations.TypeBacklog;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The operations of a supervisor without durable messages. */
public enum NoMessages implements MessageOperations {
    INSTANCE;

    @Override
    public MessageBacklog backlog() {
        return MessageBacklog.NONE;
    }

    @Override
    public MessageBacklog backlogOf(String receiver) {
        return MessageBacklog.NONE;
    }

    @Override
    public List<FailedMessage> failedOf(String receiver) {
        return List.of();
    }

    @Override
    public MessageBacklog recentBacklog() {
        return MessageBacklog.NONE;
    }

    @Override
    public Map<String, MessageBacklog> recentBacklogByType() {
        return Map.of();
    }

    @Override
    public List<FailedMessage> failed(int limit) {
        return List.of();
    }

    @Override
    public FailedPage failed(@Nullable String type, @Nullable String cursor, int limit) {
        return new FailedPage(List.of(), null);
    }

    @Override
    public Map<Long, Long> heldBack(FailedPage page) {
        return Map.of();
    }

    @Override
    public Map<Long, Instant> nextAttempts(FailedPage page) {
        return Map.of();
    }

    @Override
    public Map<String, Long> retryingByType() {
        return Map.of();
    }

    @Override
    public List<TypeBacklog> backlogByType() {
        return List.of();
    }

    @Override
    public void pause(String type) {
        throw new IllegalArgumentException("this supervisor has no durable messages");
    }

    @Override
    public void resume(String type) {
        throw new IllegalArgumentException("this supervisor has no durable messages");
    }

    @Override
    public long repeatAll(String type) {
        return 0;
    }

    @Override
    public long discardAll(String type) {
        return 0;
    }

    @Override
    public FailedPage failedOf(EventKey key, @Nullable String cursor, int limit) {
        return new FailedPage(List.of(), null);
    }

    @Override
    public long repeatAll(EventKey key) {
        return 0;
    }

    @Override
    public long discardAll(EventKey key) {
        return 0;
    }

    @Override
    public boolean repeat(long id) {
        return false;
    }

    @Override
    public boolean discard(long id) {
        return false;
    }
}
