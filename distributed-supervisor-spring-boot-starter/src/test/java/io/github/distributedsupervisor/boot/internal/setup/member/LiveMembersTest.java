package io.github.distributedsupervisor.boot.internal.setup.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.internal.jdbc.members.MemberTable.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiveMembersTest {

    private static final String ADDRESS = "127.0.0.1:5701";

    private final LiveMembers members = new LiveMembers();

    private void see(int renewedAtSecond, int nowSecond) {
        members.see(List.of(new Row(
                "process",
                ADDRESS,
                Instant.ofEpochSecond(renewedAtSecond),
                Duration.ofSeconds(nowSecond - renewedAtSecond))));
    }

    /** The next process at that address may have the same cluster name and another database. */
    @Test
    void addressIsNotSearchedWhileItsRowStandsStill() {
        see(0, 0);
        assertThat(members.mergeable()).isEmpty();
        see(1, 2);
        assertThat(members.mergeable()).containsExactly(ADDRESS);
        see(1, 3);
        assertThat(members.mergeable()).isEmpty();
        see(9, 9);
        assertThat(members.mergeable()).containsExactly(ADDRESS);
    }
}
