package io.github.distributedsupervisor.boot.released;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the fixtures with rows that own the children, and adds entities, for the releases that have them. Its clock must
 * be far ahead, because receipts and tombstones last only for an hour.
 */
final class RowsFixtureWriter {

    static final String[] MODE = Stream.concat(
                    Stream.of(ClusterFixtureWriter.MODE), Stream.of("distributed-supervisor.cluster.records=database"))
            .toArray(String[]::new);

    static final List<String> IDS =
            List.of("ann@example.com", "living room", "Living Room ", "a/b%c~d", "'; --", "Zoë 🙂", "ü".repeat(64));

    private RowsFixtureWriter() {}

    interface Wallet {
        long pay(@RequestKey String key, Shop.Order order) throws Refused;

        long close(@RequestKey long key);

        @Once
        long add(long cents);

        void remind(Instant due);
    }

    static final class Refused extends Exception {
        Refused(String message) {
            super(message);
        }
    }

    @Durable
    @SupervisedChild(value = "wallet", onDemand = true, passivateAfter = "1s", expireAfter = "30d")
    static class WalletChild implements Wallet, Child, Stateful<Long> {
        private ChildContext context;
        private long cents;

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        @Override
        public long pay(String key, Shop.Order order) throws Refused {
            if (order.number > cents) {
                throw new Refused("only " + cents + " left");
            }
            return add(-order.number);
        }

        @Override
        public long close(long key) {
            context.terminate();
            return cents;
        }

        @Override
        public long add(long more) {
            cents += more;
            return cents;
        }

        @Override
        public void remind(Instant due) {
            context.remind("statement", due);
        }

        @Override
        public void onSchedule(Due due) {}

        @Override
        public Long captureState() {
            return cents;
        }

        @Override
        public void restoreState(Long state) {
            cents = state;
        }
    }

    public static void main(String[] arguments) throws Exception {
        FixtureWriter.write(Path.of(arguments[0]), RowsFixtureWriter::fillWallets, MODE);
    }

    static void fillWallets(DistributedSupervisor supervisor) {
        ClusterFixtureWriter.openAccounts(supervisor);
        for (int i = 0; i < IDS.size(); i++) {
            supervisor.entity("wallet", IDS.get(i), Wallet.class).add(i + 1);
        }
        Wallet payer = supervisor.entity("wallet", "payer", Wallet.class);
        payer.add(10);
        try {
            payer.pay("paid", Shop.order(3));
        } catch (Refused e) {
            throw new IllegalStateException(e);
        }
        assertThatThrownBy(() -> payer.pay("refused", Shop.order(8))).isInstanceOf(Refused.class);
        payer.add(100);
        payer.remind(TimedFixtureWriter.TRIAL_ENDS);
        Wallet closed = supervisor.entity("wallet", "closed", Wallet.class);
        closed.add(42);
        closed.close(1);
        Stream.concat(IDS.stream(), Stream.of("payer"))
                .map(id -> EntityName.of("wallet", id))
                .forEach(name -> await().until(
                                () -> supervisor.whereis(name).orElseThrow().status() == ChildStatus.PASSIVE));
    }
}
