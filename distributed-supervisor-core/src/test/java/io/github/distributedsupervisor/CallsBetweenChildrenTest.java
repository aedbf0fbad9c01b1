package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CallsBetweenChildrenTest {

    private final CyclicBarrier bothPay = new CyclicBarrier(2);
    private final LogLines log = new LogLines();
    private final TestCluster cluster =
            TestCluster.of(1, builder -> builder.childType("account", arguments -> new AccountChild()));

    public interface Account {
        void undeclared();

        void declared() throws IllegalArgumentException;
    }

    @SupervisedChild(answers = IllegalArgumentException.class)
    public final class AccountChild implements Child, Account {
        @Override
        public Object onCall(Object message) throws Exception {
            switch ((String) message) {
                case "undeclared" -> cluster.first().child("b", Account.class).undeclared();
                case "declared" -> cluster.first().child("b", Account.class).declared();
                case "a", "b" -> {
                    bothPay.await();
                    cluster.first().call((String) message, "deposit", Duration.ofSeconds(message.equals("b") ? 1 : 30));
                }
                default -> {}
            }
            return "done";
        }

        @Override
        public void undeclared() {
            declared();
        }

        @Override
        public void declared() {
            throw new IllegalArgumentException("closed");
        }
    }

    @BeforeEach
    void start() {
        List.of("a", "b").forEach(name -> cluster.first().getOrStart(name, ChildSpec.of("account")));
    }

    @AfterEach
    void stop() {
        log.close();
        cluster.close();
    }

    @Test
    void crashByTheAnswerOfAnotherChildNamesARemedyThatWorks() {
        assertThatThrownBy(() -> cluster.first().call("a", "undeclared"))
                .hasMessageContainingAll("'a' crashed", "declare it on the method of child 'b'", "catch");
        await().untilAsserted(() -> assertThat(log.with("'a' crashed"))
                .singleElement()
                .asString()
                .contains("throws java.lang.IllegalArgumentException")
                .doesNotContain("answers = "));

        assertThatThrownBy(() -> cluster.first().call("a", "declared")).hasMessageContaining("'a' answered with");
    }

    @Test
    void childrenThatWaitForEachOtherAreNamed() {
        CompletableFuture<String> other = cluster.first().callAsync("b", "a", Duration.ofMinutes(1));

        assertThatThrownBy(() -> cluster.first().call("a", "b", Duration.ofMinutes(1)))
                .hasMessageContainingAll("'a' and 'b' wait for each other", "a third child", "@Cast");
        assertThat(other.join()).isEqualTo("done");
    }
}
