package io.github.distributedsupervisor.boot.pages.changed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.FormerName;
import io.github.distributedsupervisor.RemovedFields;
import io.github.distributedsupervisor.test.StateSamples;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The classes of docs/guide/changing-classes.md read the samples that their earlier versions have written. */
class ChangedClassesTest {

    /** Its first version had the fields {@code items} and {@code coupon}. */
    @RemovedFields("coupon")
    static class CartState {

        @FormerName("items")
        private final List<String> articles = new ArrayList<>();

        private String currency = "EUR";
    }

    static class CartChild extends EntityChild<CartState> {
        CartChild() {
            super(new CartState());
        }

        String summary() {
            return state().articles + " in " + state().currency;
        }
    }

    @Test
    void aClassWithARenamedARemovedAndANewField() {
        CartChild cartWithTwoArticles = new CartChild();

        Path sample = Path.of("src/test/resources/states/cart-1.state");
        StateSamples.keep(sample, cartWithTwoArticles);
        CartChild cart = StateSamples.assertRestoresStrictly(sample, new CartChild());

        assertThat(cart.summary()).contains("apples", "bread");
        assertThat(cart.summary()).endsWith("EUR");
    }

    record LoanState(@FormerName("who") String reader, int renewals) {
        LoanState(String reader) {
            this(reader, 3);
        }
    }

    static class LoanChild extends EntityChild<LoanState> {
        LoanChild() {
            super(new LoanState("nobody", 0));
        }
    }

    @Test
    void aRecordGetsItsNewComponentFromTheEarlierConstructor() {
        Path sample = Path.of("src/test/resources/states/loan-1.state");

        assertThat(StateSamples.assertRestoresStrictly(sample, new LoanChild()).captureState())
                .isEqualTo(new LoanState("ann", 3));
    }
}
