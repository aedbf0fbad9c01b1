package com.example.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.convention.TestBean;

/** One replica with real WebSockets. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = "spring.datasource.url=jdbc:h2:mem:gateway")
class GatewayApplicationTest {

    private static final AtomicBoolean METER_FAILS = new AtomicBoolean();

    @TestBean
    MeterLine meterLine;

    private GatewayClient gateway;

    static MeterLine meterLine() {
        return new MeterLine() {
            @Override
            int read(String site) {
                if (site.equals("depot") && METER_FAILS.getAndSet(false)) {
                    throw new IllegalStateException("the meter does not answer");
                }
                return super.read(site);
            }
        };
    }

    @BeforeEach
    void findPort(@Value("${local.server.port}") int port) {
        gateway = new GatewayClient(port);
    }

    private Device.Connection connect(Device device) {
        Device.Connection connection = device.connect(gateway.port());
        await().until(() -> gateway.start(device).join().equals(connection.answer));
        return connection;
    }

    @Test
    void theNewestSocketOfAChargerIsReachedAndListedUntilItCloses() {
        gateway.send("PUT", "/sites/mall?amperes=100");
        Device device = new Device("mall", "17");
        Device.Connection old = connect(device);
        Device.Connection newest = connect(device);

        await().until(() -> old.ended);
        assertThat(gateway.start(device).join()).isEqualTo(newest.answer);
        await().until(() -> gateway.chargers().containsKey(device.name()));
        await().until(() -> gateway.chargersOf("mall").equals(List.of(device.name())));

        newest.answers = false;
        CompletableFuture<String> unanswered = gateway.start(device);
        newest.abort();
        assertThat(unanswered.join()).isIn("status 504", "status 404");
        await().until(() -> !gateway.chargers().containsKey(device.name()));
        await().until(() -> gateway.chargersOf("mall").isEmpty());
        assertThat(gateway.start(device).join()).isEqualTo("status 404");
    }

    @Test
    void theLimitFollowsTheRowAndBeginsAnewWhenTheMeterFails() {
        gateway.send("PUT", "/sites/depot?amperes=100");
        Device.Connection charger = connect(new Device("depot", "1"));
        Device.Connection ofOtherSite = connect(new Device("depot-2", "1"));
        await().until(() -> charger.limits.contains(90));

        charger.limits.clear();
        METER_FAILS.set(true);
        await().until(() -> charger.limits.contains(0));

        gateway.send("PUT", "/sites/depot?amperes=50");
        await().until(() -> charger.limits.contains(40));
        assertThat(ofOtherSite.limits).isEmpty();

        gateway.send("DELETE", "/sites/depot");
        assertThat(gateway.chargersOf("depot")).containsExactly("status 404");
        charger.abort();
        ofOtherSite.abort();
    }
}
