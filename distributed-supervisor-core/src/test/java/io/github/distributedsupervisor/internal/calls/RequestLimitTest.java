package io.github.distributedsupervisor.internal.calls;

import static io.github.distributedsupervisor.internal.calls.HandDrivenNetwork.completed;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.bridge.RequestThreads;
import io.github.distributedsupervisor.internal.calls.Pending.Blocks;
import io.github.distributedsupervisor.internal.calls.Whereabouts.Found;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A web server with eight threads, of which four may wait for children that do not answer. */
class RequestLimitTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(25);
    private static final Duration STALL = Duration.ofMillis(3_100);

    private final HandDrivenTime time = new HandDrivenTime(0);
    private final HandDrivenNetwork network = new HandDrivenNetwork(time);
    private Channels channels = channels();
    private int calls;

    private Channels channels() {
        return network.channels(
                100,
                100,
                new RequestLimit(new RequestThreads(8, () -> true, () -> {}), name -> !name.equals("reentrant")));
    }

    private Pending next(Blocks blocks, Duration timeout) {
        Pending call = network.pending(String.valueOf(++calls), timeout);
        call.blocks = blocks;
        return call;
    }

    private Pending onceCall() {
        Pending once = next(Blocks.REQUEST, TIMEOUT);
        once.repeatable = new RepeatableCall(new OnceMethod(-1, 0, false, List.of()), UUID.randomUUID(), Map.of());
        return once;
    }

    private void request(int count, IntFunction<String> child) {
        for (int i = 0; i < count; i++) {
            channels.send(child.apply(i), next(Blocks.REQUEST, TIMEOUT));
        }
    }

    private List<String> sent() {
        return network.sent.stream().map(HandDrivenNetwork.Sent::text).toList();
    }

    private List<String> refused() {
        return network.outcomes.keySet().stream()
                .filter(call -> network.outcomes.get(call) instanceof ChildUnavailableException)
                .sorted()
                .toList();
    }

    @Test
    void burstForAHangingChildKeepsHalfOfTheThreadsAndOnlyUnsentCallsAreRefused() {
        request(8, i -> "hangs");
        time.pass(STALL);
        request(1, i -> "hangs");
        time.pass(Duration.ofMillis(20));
        network.accept("1", "2", "3", "4");

        assertThat(refused()).containsExactly("5", "6", "7", "8", "9");
        assertThat(sent()).containsExactly("1", "2", "3", "4");
    }

    @Test
    void otherChildrenAnswerBesideAHangingOne() {
        request(4, i -> "hangs");
        time.pass(STALL);
        request(3, i -> "healthy");
        time.pass(Duration.ofSeconds(1));
        network.accept("5", "6", "7");

        assertThat(network.outcomes).containsOnlyKeys("5", "6", "7");
        assertThat(refused()).isEmpty();
    }

    @Test
    void busyChildThatKeepsUpGetsAllCallsInOrder() {
        request(8, i -> "slow");
        for (int call = 1; call <= 8; call++) {
            time.pass(Duration.ofMillis(500));
            network.accept(String.valueOf(call));
        }

        assertThat(sent()).hasSize(8).isSorted();
        assertThat(network.outcomes.values()).hasSize(8).containsOnly(Reply.Accepted.INSTANCE);
    }

    @Test
    void slowChildThatFallsBehindKeepsHalfOfTheThreads() {
        request(8, i -> "slow");
        time.pass(Duration.ofSeconds(2));
        network.accept("1");
        time.pass(Duration.ofSeconds(2));

        assertThat(sent()).containsExactly("1", "2", "3", "4", "5");
        assertThat(refused()).containsExactly("6", "7", "8");
    }

    @Test
    void onceCallsShareTheLimitWhileTheDatabaseFails() {
        network.databaseFails = true;
        for (int i = 0; i < 7; i++) {
            channels.send("cart:" + i, onceCall());
        }
        request(1, i -> "worker");
        network.accept("8");
        time.pass(STALL);

        assertThat(sent()).containsExactly("1", "2", "3", "4", "8");
        assertThat(refused()).containsExactly("5", "6", "7");
    }

    @Test
    void reentrantChildGetsTheCallThatTheOthersWaitFor() {
        request(8, i -> "reentrant");

        assertThat(sent()).hasSize(8);
    }

    @Test
    void childrenOfASilentNodeShareTheLimit() {
        network.silent.add("node-1");
        request(8, i -> "cart:" + i);
        time.pass(Duration.ofMillis(300));

        assertThat(sent()).containsExactly("1", "2", "3", "4");
        assertThat(refused()).containsExactly("5", "6", "7", "8");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void requestsOutlastTheFailoverOfEntitiesUnlessTheDatabaseFails(boolean outage) {
        network.lines.put("lost", null);
        network.silent.add("lost");
        network.databaseFails = outage;
        CompletableFuture<Found> failover = new CompletableFuture<>();
        network.search = name -> failover;
        request(6, i -> "cart:" + i);
        time.pass(Duration.ofSeconds(2));
        failover.complete(Found.at("node-2"));

        assertThat(refused()).hasSize(outage ? 2 : 0);
        assertThat(sent()).hasSize(outage ? 4 : 6);
    }

    private List<CompletableFuture<Found>> requestSleepers(int count) {
        List<CompletableFuture<Found>> wakings = new ArrayList<>();
        network.search = name -> {
            wakings.add(new CompletableFuture<>());
            return wakings.get(wakings.size() - 1);
        };
        request(count, i -> "cart:" + i);
        return wakings;
    }

    @Test
    void childrenThatWakeOneAfterTheOtherGetAllCalls() {
        List<CompletableFuture<Found>> wakings = requestSleepers(8);
        for (int call = 1; call <= 8; call++) {
            time.pass(Duration.ofSeconds(2));
            wakings.get(call - 1).complete(Found.at("node-1"));
            network.accept(String.valueOf(call));
        }

        assertThat(network.outcomes.values()).hasSize(8).containsOnly(Reply.Accepted.INSTANCE);
    }

    @Test
    void childrenThatWakeNoLongerKeepHalfOfTheThreadsAlthoughOthersAreFoundAtOnce() {
        List<CompletableFuture<Found>> wakings = requestSleepers(7);
        time.pass(Duration.ofSeconds(2));
        wakings.get(0).complete(Found.at("node-1"));
        network.accept("1");
        time.pass(Duration.ofSeconds(2));
        network.search = name -> completed(Found.at("node-1"));
        request(1, i -> "healthy");
        network.accept("8");
        assertThat(refused()).isEmpty();

        time.pass(Duration.ofMillis(1_100));
        assertThat(refused()).containsExactly("6", "7");
    }

    @Test
    void pauseOfThisProcessIsNotBlamedOnTheChildren() {
        request(8, i -> "cart");
        time.freeze(Duration.ofSeconds(10));
        time.pass(Duration.ofSeconds(2));
        assertThat(refused()).isEmpty();

        time.pass(Duration.ofSeconds(2));
        assertThat(refused()).containsExactly("5", "6", "7", "8");
    }

    @Test
    void heldCallIsSentWhenItsNodeAnswersAgain() {
        network.silent.add("node-1");
        request(5, i -> "cart:" + i);
        network.silent.clear();
        time.pass(Duration.ofMillis(20));

        assertThat(sent()).hasSize(5);
    }

    @Test
    void requestsWithinTheLimitAndAllOtherCallersOutlastAFailover() {
        CompletableFuture<Found> failover = new CompletableFuture<>();
        network.search = name -> failover;
        request(6, i -> "cart:" + i);
        channels.send("cart:5", next(Blocks.THREAD, TIMEOUT));
        channels.send("cart:5", next(Blocks.NOBODY, TIMEOUT));
        time.pass(Duration.ofSeconds(20));
        failover.complete(Found.at("node-2"));

        assertThat(refused()).containsExactly("5", "6");
        assertThat(sent()).containsExactlyInAnyOrder("1", "2", "3", "4", "7", "8");
    }

    @Test
    void callThatMayHaveBeenExecutedIsNeverRefused() {
        request(4, i -> "hangs");
        channels.send("cart", onceCall());
        network.search = name -> completed(Found.delayedFor(120_000, "its node is lost"));
        network.reply("5", new Reply.Lost("killed"));
        time.pass(Duration.ofSeconds(20));

        assertThat(network.outcomes).isEmpty();
    }

    @Test
    void callsThatHaveTimedOutFreeTheirPlaces() {
        request(4, i -> "hangs");
        time.pass(TIMEOUT.plusSeconds(1));
        network.accept("1", "2");
        request(5, i -> "hangs");

        assertThat(sent()).hasSize(8);
    }

    @Test
    void callIsRefusedAtOnceWhenTheKnownWaitExceedsItsTimeout() {
        network.search = name -> completed(Found.delayedFor(60_000, "its node is lost"));
        channels.send("cart", next(Blocks.THREAD, TIMEOUT));
        channels.send("cart", next(Blocks.THREAD, Duration.ofMinutes(2)));
        time.pass(Duration.ofMillis(100));

        assertThat(refused()).containsExactly("1");
        assertThat((Exception) network.outcomes.get("1")).hasMessageContaining("its node is lost");
    }
}
