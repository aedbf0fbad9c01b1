package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.boot.internal.member.PrivateAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateAddressTest {

    private static String autoAmong(String... literals) throws UnknownHostException {
        List<InetAddress> addresses = new ArrayList<>();
        for (String literal : literals) {
            addresses.addAll(List.of(InetAddress.getAllByName(literal)));
        }
        return PrivateAddress.onlyOneOf(addresses);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.1.2.3", "172.31.0.2", "192.168.1.9", "100.64.0.1", "100.127.255.1"})
    void picksTheOnlyPrivateAddress(String address) throws UnknownHostException {
        assertThat(autoAmong("203.0.113.5", "100.128.0.1", "169.254.7.7", "fe80::1", "fec0::1", address, address))
                .isEqualTo(address);
    }

    @Test
    void namesTheAddressesWhenNoneIsPrivate() {
        assertThatThrownBy(() -> autoAmong("203.0.113.5")).hasMessageContainingAll("no private", "203.0.113.5");
    }

    @Test
    void doesNotGuessAmongSeveral() {
        assertThatThrownBy(() -> autoAmong("10.0.0.7", "172.17.0.1"))
                .hasMessageContainingAll("several", "10.0.0.7", "172.17.0.1");
    }

    @Test
    void leavesOtherValuesAlone() {
        assertThat(PrivateAddress.resolve("10.0.*.*")).isEqualTo("10.0.*.*");
    }
}
