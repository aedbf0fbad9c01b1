package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.internal.codec.Versions;
import java.nio.file.Path;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client repeats its request after a deployment that has changed the request's class. */
class KeyedDeploymentTest {

    private static final String APPLICATION = """
            interface Account { long pay(@RequestKey String key, Pay pay); }
            @Durable static class AccountChild implements Account, Child, Stateful<Long> {
                long paid;
                public long pay(String key, Pay pay) { return paid += pay.value(); }
                public Long captureState() { return paid; }
                public void restoreState(Long saved) { paid = saved; }
            }
            static Child child() { return new AccountChild(); }
            static java.util.function.BiFunction<ChildRef, Integer, Long> client() {
                return (child, amount) -> child.as(Account.class).pay("1", new Pay(amount));
            }
            """;

    private final TestDatabase database = new TestDatabase();

    @Test
    void repetitionGetsTheFirstAnswer(@TempDir Path folder) {
        String[] versions = {
            "record Pay(int amount) { long value() { return amount; } }",
            "record Pay(@FormerName(\"amount\") long cents, String currency) {"
                    + " Pay(long cents) { this(cents, \"EUR\"); } long value() { return cents; } }"
        };
        for (String request : versions) {
            Versions version = Versions.compile(folder, APPLICATION + request);
            BiFunction<ChildRef, Integer, Long> client = version.get("client");
            try (TestCluster cluster = TestCluster.of(
                    1,
                    builder -> database.serve(builder)
                            .classLoader(version.loader())
                            .messagePackage("shop")
                            .childType("account", arguments -> version.get("child"))
                            .onDemand(ChildSpec.of("account")))) {
                ChildRef account = cluster.first().ref("account:7");
                assertThat(client.apply(account, 5)).isEqualTo(5);
                assertThatThrownBy(() -> client.apply(account, 6)).isInstanceOf(RequestKeyException.class);
                assertThat(client.apply(account, 5)).isEqualTo(5);
            }
            database.dropKilledNodes();
        }
    }
}
