package io.github.distributedsupervisor.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.RequestThreads;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A network in which the test sends the replies and decides where the children are. */
final class HandDrivenNetwork implements Channels.Wire, Whereabouts {

    private static final PlainCodec CODEC = new PlainCodec();

    final List<Sent> sent = new ArrayList<>();
    final Set<String> here = new HashSet<>();
    boolean databaseFails;
    long registration;
    final Set<String> silent = new HashSet<>();
    /** With any of these, short leases may hold the children. */
    final Map<String, ShortLeases.Line> lines = new HashMap<>();

    /** What the senders got, by the texts of their messages. */
    final Map<String, Object> outcomes = new LinkedHashMap<>();

    Function<String, CompletableFuture<Found>> search = name -> completed(Found.at("node-1"));
    Consumer<Sent> onTransmit = each -> {};
    int searches;
    private final HandDrivenTime time;
    private final Map<String, Sent> latest = new HashMap<>();

    record Sent(String node, Envelope envelope, Consumer<Reply> replyTo) {
        String text() {
            return (String) envelope.payload().value(CODEC);
        }

        long session() {
            return envelope.session();
        }
    }

    HandDrivenNetwork(HandDrivenTime time) {
        this.time = time;
    }

    Channels channels(int perChild, int inAll) {
        return channels(perChild, inAll, new RequestLimit(RequestThreads.NONE, name -> false));
    }

    Channels channels(int perChild, int inAll, RequestLimit requests) {
        Channels.Capacity capacity = new Channels.Capacity(perChild, inAll, SharedSpace.ENDLESS);
        Channels made = new Channels(() -> "me", this, this, time, new Timer(time), capacity, requests);
        made.start();
        return made;
    }

    Pending pending(String text, Duration timeout) {
        return pending(text, timeout, (reply, failure) -> {
            Object before = outcomes.put(text, reply != null ? reply : failure);
            assertThat(before).as("an earlier outcome of " + text).isNull();
        });
    }

    Pending pending(String text, Duration timeout, BiConsumer<Reply, RuntimeException> result) {
        long deadline = time.nanos() + timeout.toNanos();
        return new Pending(Envelope.Kind.CALL, Payload.of(text, CODEC), List.of(), deadline, Map.of(), result);
    }

    static CompletableFuture<Found> completed(Found found) {
        return CompletableFuture.completedFuture(found);
    }

    @Override
    public void transmit(String node, Envelope envelope, Consumer<Reply> replyTo) {
        Sent transmission = new Sent(node, envelope, replyTo);
        sent.add(transmission);
        latest.put(transmission.text(), transmission);
        onTransmit.accept(transmission);
    }

    /** Replies to the last message with this text. */
    void reply(String text, Reply reply) {
        latest.get(text).replyTo.accept(reply);
    }

    void accept(String... texts) {
        for (String text : texts) {
            reply(text, Reply.Accepted.INSTANCE);
        }
    }

    /** Returns the messages sent since the last call, as node, text and sequence number. */
    List<String> newlySent() {
        List<String> all = sent.stream()
                .map(each -> each.node + " " + each.text() + " " + each.envelope.sequence())
                .toList();
        sent.clear();
        return all;
    }

    @Override
    public boolean mayBeLeased(String name) {
        return !lines.isEmpty();
    }

    @Override
    public ShortLeases.@Nullable Line lineTo(String node) {
        return lines.get(node);
    }

    @Override
    public long registrationOf(String name) {
        return registration;
    }

    @Override
    public boolean isSilent(String node) {
        return silent.contains(node);
    }

    @Override
    public boolean databaseFails() {
        return databaseFails;
    }

    @Override
    public boolean isFailing() {
        return !silent.isEmpty();
    }

    @Override
    public boolean isHere(String name) {
        return here.contains(name);
    }

    @Override
    public CompletableFuture<Found> find(String name) {
        searches++;
        return search.apply(name);
    }
}
