package io.github.distributedsupervisor.test.entities;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.OnceUnsupportedException;
import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Flow;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** However interfaces inherit a method or delegate to it, a key takes effect once, or the call is refused. */
class InheritedKeysTest {

    record Amount(int cents) {}

    record Request(String key, Amount amount) {}

    interface Commands<C> {
        int run(@RequestKey String key, C command);

        int runAll(@RequestKey String key, C[] commands);

        @Once
        int runOnce(C command);
    }

    interface Middle<M extends Record> extends Commands<M> {
        @Override
        int run(String key, M command);
    }

    interface Account extends Middle<Amount> {
        @Override
        int run(String key, Amount amount);

        @Override
        int runAll(String key, Amount[] amounts);

        @Override
        int runOnce(Amount amount);

        /** It has nothing to do with the inherited method of that name. */
        int run(String note, int cents);
    }

    interface Unrelated<U> {
        int run(String key, U command);
    }

    interface Deposits extends BiFunction<String, Integer, Integer> {
        @Override
        Integer apply(@RequestKey String key, Integer cents);

        default int one(String key) {
            return apply(key, 1);
        }

        default int of(Request request) {
            return privately(request);
        }

        default int each(List<Request> requests) {
            return requests.stream().mapToInt(each -> one(each.key())).sum();
        }

        private int privately(Request request) {
            return apply(request.key(), request.amount().cents());
        }

        default int two(@RequestKey String key) {
            return apply(key, 2);
        }

        default int overridden(String key) {
            return apply(key, 1);
        }

        @Once
        default int tip(Integer cents) {
            return apply("tip-" + System.nanoTime(), cents);
        }

        default int withoutKey(int cents) {
            return apply(UUID.randomUUID().toString(), cents);
        }
    }

    @Durable
    @SupervisedChild(value = "account", onDemand = true)
    static class AccountChild implements Account, Unrelated<Amount>, Deposits, Child, Stateful<Integer> {
        private int cents;

        @Override
        public int run(String key, Amount amount) {
            return apply(key, amount.cents());
        }

        @Override
        public int runAll(String key, Amount[] amounts) {
            return run(key, amounts[0]);
        }

        @Override
        public int runOnce(Amount amount) {
            return run("", amount);
        }

        @Override
        public int run(String note, int more) {
            return apply(note, more);
        }

        @Override
        public Integer apply(String key, Integer more) {
            cents += more;
            return cents;
        }

        @Override
        public int overridden(String key) {
            return cents;
        }

        @Override
        public Integer captureState() {
            return cents;
        }

        @Override
        public void restoreState(Integer saved) {
            cents = saved;
        }
    }

    private static SupervisorCluster cluster;

    @BeforeAll
    static void start() {
        cluster = SupervisorCluster.builder()
                .nodes(1)
                .database(Duration.ofMinutes(1))
                .childTypes(List.of(AccountChild.class))
                .start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static <T> T account(String id, Class<T> type) {
        return cluster.supervisor().entity("account", id, type);
    }

    @Test
    @SuppressWarnings("unchecked")
    void keyCountsThroughEachDeclarationOfAMethod() {
        Amount five = new Amount(5);
        Account account = account("generic", Account.class);
        assertThat(List.of(
                        account.run("k", five),
                        account.run("k", five),
                        ((Commands<Amount>) account).run("k", five),
                        account("generic", Commands.class).run("k", five),
                        account("generic", Middle.class).run("k", five),
                        account("generic", Unrelated.class).run("k", five)))
                .containsOnly(5);
        assertThatThrownBy(() -> account.run("k", new Amount(6))).isInstanceOf(RequestKeyException.class);

        Amount[] all = {five};
        assertThat(List.of(account.runAll("all", all), account.runAll("all", all)))
                .containsOnly(10);
        assertThat(List.of(account.run("note", 1), account.run("note", 1))).containsExactly(11, 12);
    }

    @Test
    @SuppressWarnings("unchecked")
    void keyOfASubInterfaceCountsForCallersOfTheGenericOne() {
        assertThat(account("function", Deposits.class).apply("k", 5)).isEqualTo(5);
        assertThat(account("function", BiFunction.class).apply("k", 5)).isEqualTo(5);
    }

    @Test
    void redeclaredMethodIsStillRepeated() {
        Account account = account("once", Account.class);
        account.runOnce(new Amount(1));
        cluster.loseAnswers("account:once", 2);
        assertThat(account.runOnce(new Amount(1))).isEqualTo(2);
    }

    @Test
    void defaultMethodThatPassesAKeyOnIsRefusedUntilItDeclaresIt() {
        Deposits deposits = account("defaults", Deposits.class);
        Request request = new Request("k", new Amount(1));
        for (Runnable call : List.<Runnable>of(
                () -> deposits.one("k"), () -> deposits.of(request), () -> deposits.each(List.of(request)))) {
            assertThatThrownBy(call::run)
                    .isInstanceOf(OnceUnsupportedException.class)
                    .hasMessageContainingAll("account:defaults", "default method", "of apply", "Put @RequestKey");
        }
        assertThat(List.of(deposits.two("k"), deposits.two("k"), deposits.overridden("k")))
                .containsOnly(2);
        assertThat(deposits.withoutKey(3)).isEqualTo(5);
        assertThat(deposits.tip(1)).isEqualTo(6);
    }

    interface Work<R> {
        R work(@RequestKey String key, String what);
    }

    interface Streaming extends Work<Flow.Publisher<String>> {}

    interface OtherKey extends Work<String> {
        @Override
        String work(String key, @RequestKey String what);
    }

    interface Note {
        void note(@RequestKey String key);
    }

    interface CastNote extends Note {
        @Cast
        @Override
        void note(String key);
    }

    @Test
    void subInterfaceThatBreaksThePromiseIsRefused() {
        assertThatThrownBy(() -> account("x", Streaming.class)).hasMessageContaining("need a single answer");
        assertThatThrownBy(() -> account("x", CastNote.class)).hasMessageContaining("need a single answer");
        assertThatThrownBy(() -> account("x", OtherKey.class)).hasMessageContaining("on another parameter");
    }
}
