package io.github.distributedsupervisor.compatibility.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.money.CurrencyUnit;
import javax.money.Monetary;
import javax.money.MonetaryAmount;
import org.javamoney.moneta.FastMoney;
import org.javamoney.moneta.Money;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** The setting that the refusal of an amount names is all that it needs. */
class MoneyIT {

    private static final Pattern SETTING = Pattern.compile("distributed-supervisor\\.message-packages=\\S+");

    record Price(MonetaryAmount amount, CurrencyUnit currency) {}

    interface Till {
        void set(String kind);

        Price price();
    }

    @SpringBootApplication(excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
    static class Application {}

    @Durable
    @SupervisedChild(value = "till", onDemand = true)
    static class TillChild implements Till, Child, Stateful<List<Price>> {
        private List<Price> prices = List.of();

        @Override
        public void set(String kind) {
            prices = List.of(priceOf(kind));
        }

        @Override
        public Price price() {
            return prices.get(0);
        }

        @Override
        public List<Price> captureState() {
            return prices;
        }

        @Override
        public void restoreState(List<Price> saved) {
            prices = saved;
        }
    }

    private static Price priceOf(String kind) {
        BigDecimal number = new BigDecimal("19.99");
        MonetaryAmount amount = kind.equals("fast") ? FastMoney.of(number, "EUR") : Money.of(number, "EUR");
        return new Price(amount, Monetary.getCurrency("CHF"));
    }

    private static SupervisorCluster start(int nodes, String setting) {
        return SupervisorCluster.builder()
                .nodes(nodes)
                .classes(Application.class)
                .properties("spring.main.web-application-type=none", "distributed-supervisor.call-timeout=60s", setting)
                .start();
    }

    private static String settingIn(@Nullable Throwable refusal) {
        Matcher matcher = SETTING.matcher(String.valueOf(refusal));
        assertThat(matcher.find()).as("a setting in %s", refusal).isTrue();
        return matcher.group();
    }

    @Test
    void amountsOutlastTheirNodeWithTheSettingThatTheRefusalNames() {
        List<String> kinds = List.of("plain", "fast");
        String setting;
        try (SupervisorCluster cluster = start(1, "distributed-supervisor.message-packages=")) {
            setting = settingIn(catchThrowable(() -> till(cluster, 0, "plain").set("plain")));
        }

        try (SupervisorCluster cluster = start(2, setting)) {
            kinds.forEach(kind -> till(cluster, 0, kind).set(kind));
            for (String kind : kinds) {
                int host = cluster.awaitRunning("till:" + kind).node();
                cluster.stop(host);
                assertThat(till(cluster, 1 - host, kind).price()).isEqualTo(priceOf(kind));
                cluster.start(host);
            }
            assertThat(cluster.supervisor(0).whereis("till:plain").orElseThrow().failures())
                    .isEmpty();
        }
    }

    private static Till till(SupervisorCluster cluster, int node, String id) {
        return cluster.supervisor(node).entity("till", id, Till.class);
    }

    @Test
    void eachPartNamesTheSameSetting() {
        DefaultCodec codec = new DefaultCodec(getClass().getClassLoader(), Set.of());
        Price price = priceOf("fast");

        assertThat(List.of(
                        price.amount(),
                        price.currency(),
                        price.amount().getContext(),
                        priceOf("plain").amount()))
                .extracting(value -> settingIn(catchThrowable(() -> codec.encode(value))))
                .containsOnly("distributed-supervisor.message-packages=javax.money,org.javamoney.moneta");
    }

    @Test
    void startDoesNotAdviseMakingAnAmountTransient() {
        String own = getClass().getPackageName();
        ClassLoader loader = getClass().getClassLoader();

        assertThat(new DefaultCodec(loader, Set.of(own)).inspectOnce(new TillChild()))
                .contains("message-packages=javax.money,org.javamoney.moneta")
                .doesNotContain("transient");
        assertThat(new DefaultCodec(loader, Set.of(own, "javax.money", "org.javamoney.moneta"))
                        .inspectOnce(new TillChild()))
                .isNull();
    }
}
