package io.github.distributedsupervisor.boot.pages.changed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SavedObject;
import io.github.distributedsupervisor.test.StateSamples;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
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
}
