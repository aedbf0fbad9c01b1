package io.github.distributedsupervisor.boot.wallets;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedEntity;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.transaction.annotation.Transactional;

/** An application whose entities collect receipts, and run no SQL of their own. */
@EnableAutoConfiguration
public class Wallets {

    public interface Wallet {
        long pay(@RequestKey String key);

        long payWithoutTransaction(@RequestKey String key);

        long payWithoutKey();

        /** Its receipt makes the row large. */
        String statement(@RequestKey String key);

        long balance();
    }

    public interface Notes {
        void add(String note);

        int count();
    }

    @SupervisedEntity("notes")
    static class NotesEntity extends EntityChild<List<String>> implements Notes {

        NotesEntity() {
            super(List.of());
        }

        @Override
        public void add(String note) {
            setState(Stream.concat(state().stream(), Stream.of(note)).toList());
        }

        @Override
        public int count() {
            return state().size();
        }
    }

    @SupervisedEntity("wallet")
    static class WalletEntity extends EntityChild<Long> implements Wallet {

        WalletEntity() {
            super(0L);
        }

        @Override
        @Transactional
        public long pay(String key) {
            setState(state() + 1);
            return state();
        }

        @Override
        public long payWithoutTransaction(String key) {
            return pay(key);
        }

        @Override
        @Transactional
        public long payWithoutKey() {
            return pay("");
        }

        @Override
        public String statement(String key) {
            return "paid ".repeat(600);
        }

        @Override
        public long balance() {
            return state();
        }
    }

    @SupervisedEntity(value = "fast-wallet", fastFailover = true)
    static class FastWalletEntity extends WalletEntity {}
}
