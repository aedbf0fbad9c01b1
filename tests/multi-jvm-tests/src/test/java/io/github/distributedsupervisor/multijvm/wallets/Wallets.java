package io.github.distributedsupervisor.multijvm.wallets;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedEntity;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.transaction.annotation.Transactional;

/** An application with request keys that runs on this build and on the last release. */
@EnableAutoConfiguration(excludeName = "io.github.distributedsupervisor.test.RealSupervisors")
public class Wallets {

    public interface Wallet {
        long credit(@RequestKey String key);

        long creditInTransaction(@RequestKey String key);

        long balance();
    }

    @SupervisedEntity("keyed-wallet")
    static class WalletEntity extends EntityChild<Long> implements Wallet {

        WalletEntity() {
            super(0L);
        }

        @Override
        public long credit(String key) {
            setState(state() + 1);
            return state();
        }

        @Override
        @Transactional
        public long creditInTransaction(String key) {
            return credit(key);
        }

        @Override
        public long balance() {
            return state();
        }
    }
}
