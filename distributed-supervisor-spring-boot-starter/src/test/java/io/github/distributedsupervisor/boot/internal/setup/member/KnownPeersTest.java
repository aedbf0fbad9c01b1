package io.github.distributedsupervisor.boot.internal.setup.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import io.github.distributedsupervisor.boot.internal.jdbc.members.MemberTable.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KnownPeersTest {

    private static final String FIRST = "10.0.0.1:5701";
    private static final String SECOND = "10.0.0.2:5701";

    private final KnownPeers peers = new KnownPeers();

    private static Row row(String process, String address, int ageSeconds) {
        return new Row(process, address, Instant.EPOCH, Duration.ofSeconds(ageSeconds));
    }

    private static Row renewed(String process, int second) {
        return new Row(process, FIRST, Instant.ofEpochSecond(second), Duration.ZERO);
    }

    private static List<String> texts(Set<Address> addresses) {
        return addresses.stream()
                .map(each -> each.getHost() + ":" + each.getPort())
                .toList();
    }

    @Test
    void trustsAMarkedKeyUntilItsRowHasBeenMissingForAMinuteOfReads() {
        peers.see(
                List.of(row("a/11/key", FIRST, 0), row("b/11/key~client", SECOND, 900), row("c/11", SECOND, 900)),
                List.of(),
                host -> false);
        for (int read = 1; read < KnownPeers.READS_WITHOUT_ROW; read++) {
            peers.see(List.of(), List.of(), host -> false);
        }
        assertThat(List.of("a", "b", "c", "d")).filteredOn(peers::trusts).containsExactly("a", "b");

        peers.see(List.of(), List.of(), host -> false);

        assertThat(List.of("a", "b", peers.key())).filteredOn(peers::trusts).containsExactly(peers.key());
    }

    @Test
    void connectsWithoutTlsOnlyToARunningNodeThatHasNoKey() {
        peers.see(
                List.of(row("a/11", FIRST, 0), row("copied/11", SECOND, 1), row("dead/11", "10.0.0.3:5701", 20)),
                List.of(FIRST),
                host -> false);

        assertThat(texts(peers.plain())).containsExactlyInAnyOrder(FIRST, SECOND);
        assertThat(texts(peers.toConnect())).containsExactly(FIRST);
    }

    @Test
    void outageOfTheDatabaseEndsPlainConnectionsAndKeepsTheKeys() {
        peers.see(List.of(row("a/11", FIRST, 0), row("b/11/key", SECOND, 0)), List.of(FIRST), host -> false);
        for (int read = 1; read < KnownPeers.FAILED_READS; read++) {
            peers.miss();
        }
        assertThat(peers.plain()).hasSize(1);

        peers.miss();

        assertThat(List.of(peers.plain(), peers.toConnect())).allMatch(Set::isEmpty);
        assertThat(peers.trusts("b")).isTrue();
    }

    @Test
    void nodeWithAnAddressDoesNotWaitForOneOnLoopback() {
        LiveMembers members = new LiveMembers();
        for (int second = 0; second < 2; second++) {
            Row onLoopback = new Row("old/11", "127.0.0.1:5701", Instant.ofEpochSecond(second), Duration.ZERO);
            members.see(List.of(onLoopback, renewed("a/11/key", second)));
        }

        assertThat(members.runningIds("10.0.0.2")).containsExactly("a/11/key");
        assertThat(members.runningIds("127.0.0.1")).containsExactly("old/11", "a/11/key");
    }

    @Test
    void successorWithAKeyEndsPlainConnectionsToItsAddress() {
        peers.see(List.of(row("new/11/key", FIRST, 0), row("old/11", FIRST, 3)), List.of(FIRST), host -> false);

        assertThat(peers.plain()).isEmpty();
        assertThat(peers.toConnect()).isEmpty();
    }

    @Test
    void reachesANodeOfThisMachineOverLoopbackWhenItsAddressIsGone() {
        peers.see(
                List.of(row("a/11/key", "10.0.0.1:5702", 0), row("b/11/key", SECOND, 0)),
                List.of("10.0.0.1:5702", SECOND),
                "10.0.0.1"::equals);

        assertThat(texts(peers.toConnect())).containsExactly("127.0.0.1:5702");
    }

    @Test
    void startWaitsForTwoRenewalsOfARowWithAKey() {
        LiveMembers members = new LiveMembers();
        members.see(List.of(renewed("a/11/key", 0), renewed("plain/11", 0)));
        members.see(List.of(renewed("a/11/key", 1), renewed("plain/11", 1)));
        assertThat(members.anyUnproven()).isFalse();
        assertThat(members.anyUnaware()).isTrue();

        members.see(List.of(renewed("a/11/key", 2), renewed("plain/11", 1), row("dead/11/key", SECOND, 7)));

        assertThat(members.anyUnaware()).isFalse();
    }
}
