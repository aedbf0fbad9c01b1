package io.github.distributedsupervisor.boot.internal.setup.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.member.AddressRules.Facts;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressRulesTest {

    private static List<InetAddress> addresses(String literals) throws UnknownHostException {
        List<InetAddress> addresses = new ArrayList<>();
        for (String literal : literals.split(" ", -1)) {
            if (!literal.isEmpty()) {
                addresses.addAll(List.of(InetAddress.getAllByName(literal)));
            }
        }
        return addresses;
    }

    private static Facts facts(String all, String toDatabase, String byDefault) throws UnknownHostException {
        return new Facts(addresses(all), addresses(toDatabase), addresses(byDefault));
    }

    @ParameterizedTest
    @CsvSource({
        "a container,            10.1.2.3,                10.1.2.3,    10.1.2.3,    10.1.2.3",
        "a proxy on localhost,   10.1.2.3,                127.0.0.1,   '',          10.1.2.3",
        "both versions of IP,    fd00::7 10.1.2.3,        127.0.0.1,   fd00::7,     10.1.2.3",
        "only IPv6,              2001:db8::7,             ::1,         '',          2001:db8::7",
        "a database on IPv6,     10.1.2.3 fd00::7,        fd00::7,     10.1.2.3,    fd00::7",
        "several interfaces,     10.0.2.15 192.168.5.1,   192.168.5.1, 10.0.2.15,   192.168.5.1",
        "a public address,       203.0.113.5,             203.0.113.5, '',          203.0.113.5",
        "a laptop with a VPN,    100.64.0.9 192.168.1.20, 127.0.0.1,   192.168.1.20, 192.168.1.20",
        "a database in a guest,  192.168.1.20,            172.17.0.1,  '',          192.168.1.20",
        "no network,             '',                      127.0.0.1,   '',          127.0.0.1"
    })
    void choosesAnAddressThatPeersReach(String machine, String all, String toDatabase, String byDefault, String chosen)
            throws UnknownHostException {
        assertThat(List.of(AddressRules.any(facts(all, toDatabase, byDefault)).address()))
                .as(machine)
                .isEqualTo(addresses(chosen));
    }

    @Test
    void doesNotGuessAmongSeveral() throws UnknownHostException {
        Facts facts = facts("10.0.0.7 172.16.0.1", "127.0.0.1", "");

        assertThatExceptionOfType(InvalidSupervisorSetupException.class)
                .isThrownBy(() -> AddressRules.any(facts))
                .withMessageContainingAll("several", "10.0.0.7", "172.16.0.1")
                .satisfies(e -> assertThat(e.action()).contains("distributed-supervisor.cluster.interface"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.1.2.3", "172.31.0.2", "192.168.1.9", "100.64.0.1", "100.127.255.1", "fd00::7"})
    void autoPicksThePrivateAddressAlsoBesideAPublicRoute(String address) throws UnknownHostException {
        Facts facts = facts("203.0.113.5 100.128.0.1 fec0::1 " + address + " " + address, "203.0.113.5", "203.0.113.5");

        assertThat(List.of(AddressRules.onlyPrivate(facts).address())).isEqualTo(addresses(address));
    }

    @Test
    void autoDoesNotFollowTheDefaultRoute() throws UnknownHostException {
        Facts facts = facts("10.0.1.7 172.18.0.3", "172.18.0.3", "172.18.0.3");

        assertThatExceptionOfType(InvalidSupervisorSetupException.class)
                .isThrownBy(() -> AddressRules.onlyPrivate(facts))
                .withMessageContaining("several");
    }

    @Test
    void autoNamesTheAddressesWhenNoneIsPrivate() throws UnknownHostException {
        Facts facts = facts("203.0.113.5", "203.0.113.5", "203.0.113.5");

        assertThatExceptionOfType(InvalidSupervisorSetupException.class)
                .isThrownBy(() -> AddressRules.onlyPrivate(facts))
                .withMessageContainingAll("no private", "203.0.113.5");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "jdbc:postgresql://shop_db/shop                          | shop_db",
                "jdbc:postgresql://one:5432,[fd00::7]:5433/shop?a=//b    | one [fd00::7]",
                "jdbc:aws-wrapper:mysql://user:pass@db.internal:3306     | db.internal",
                "jdbc:mariadb:replication://address=(host=a),10.0.0.7/db | 10.0.0.7",
                "jdbc:postgresql:///shop?cloudSqlInstance=a:b:c          | ''",
                "jdbc:postgresql:shop?password=x//secret                 | ''"
            })
    void findsTheHostsOfAUrl(String url, String hosts) {
        assertThat(String.join(" ", Networks.hostsOf(url))).isEqualTo(hosts);
    }
}
