package io.github.distributedsupervisor.boot.pages.changed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SavedObject;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.test.ChildProbe;
import io.github.distributedsupervisor.test.StateSamples;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The conversion of docs/guide/changing-classes.md reads the sample of a version with a list. */
class ConvertedStateTest {

    record CartState(Set<String> items) {}

    static class Converted extends EntityChild<CartState> {

        Converted() {
            super(new CartState(Set.of()));
        }

        @Override
        public int stateVersion() {
            return 2;
        }

        @Override
        public CartState upgradeState(Object state, int version) {
            if (state instanceof SavedObject old) {
                List<String> items = old.field("items");
                return new CartState(Set.copyOf(items));
            }
            return (CartState) state;
        }
    }

    @Test
    void aListIsConvertedToASet() {
        Path sample = Path.of("src/test/resources/states/cart-with-list-1.state");

        assertThat(StateSamples.assertRestoresStrictly(sample, new Converted()).captureState())
                .isEqualTo(new CartState(Set.of("apples", "bread")));
    }

    /** Version 1 has euros, versions 2 and 3 have cents, and version 4 undoes version 3. */
    @SupervisedEntity("wallet")
    static class Wallet extends EntityChild<Long> {

        private final int ownVersion;

        Wallet(int ownVersion) {
            super(5L);
            this.ownVersion = ownVersion;
        }

        @Override
        public Object onCall(Object message) {
            return state();
        }

        @Override
        public int stateVersion() {
            return ownVersion;
        }

        @Override
        public Long upgradeState(Object state, int version) {
            return ownVersion == 2 || version == 1 ? 100 * (Long) state : (Long) state;
        }
    }

    @Test
    void aRollbackDoesNotConvertANewerStateAgain() {
        AtomicInteger deployed = new AtomicInteger(1);
        ChildProbe<Wallet> wallet = ChildProbe.of(Wallet.class, arguments -> new Wallet(deployed.get()))
                .start();
        assertThat(wallet.<Long>call("balance")).isEqualTo(5);
        deployed.set(3);
        wallet.move();
        assertThat(wallet.<Long>call("balance")).isEqualTo(500);

        deployed.set(2);
        wallet.move();
        assertThat(wallet.status()).contains(ChildStatus.RESTARTING);

        deployed.set(4);
        wallet.advance(Duration.ofMinutes(1));
        assertThat(wallet.<Long>call("balance")).isEqualTo(500);
    }

    static class Cursor implements Child, Stateful<Integer> {

        private final int ownVersion;
        private int position;

        Cursor(int ownVersion) {
            this.ownVersion = ownVersion;
        }

        @Override
        public Object onCall(Object message) {
            return ++position;
        }

        @Override
        public Integer captureState() {
            return position;
        }

        @Override
        public void restoreState(Integer state) {
            position = state;
        }

        @Override
        public int stateVersion() {
            return ownVersion;
        }

        @Override
        public Integer upgradeState(Object state, int version) {
            if (ownVersion == 3 && version == 2) {
                throw new ClassCastException("this conversion has forgotten version 2");
            }
            return (Integer) state;
        }
    }

    @Test
    void aRollbackDoesNotReturnAWorkerToItsStateBeforeTheDeployment() {
        AtomicInteger deployed = new AtomicInteger(1);
        ChildProbe<Cursor> cursor = ChildProbe.of(Cursor.class, arguments -> new Cursor(deployed.get()))
                .start();
        cursor.call("next");
        deployed.set(2);
        cursor.move();
        assertThat(cursor.<Integer>call("next")).isEqualTo(2);

        deployed.set(1);
        cursor.move();
        assertThat(cursor.status()).contains(ChildStatus.RESTARTING);

        deployed.set(3);
        cursor.advance(Duration.ofSeconds(1));
        assertThat(cursor.status()).contains(ChildStatus.RESTARTING);

        deployed.set(4);
        cursor.advance(Duration.ofMinutes(1));
        assertThat(cursor.<Integer>call("next")).isEqualTo(3);
    }
}
