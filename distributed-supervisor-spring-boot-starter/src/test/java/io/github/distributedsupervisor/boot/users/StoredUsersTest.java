package io.github.distributedsupervisor.boot.users;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.boot.users.Office.Auditor;
import io.github.distributedsupervisor.boot.users.Office.Desk;
import io.github.distributedsupervisor.boot.users.Office.Filed;
import io.github.distributedsupervisor.exception.PrincipalUnavailableException;
import io.github.distributedsupervisor.internal.bridge.DelayedMessages;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;

/** What the table of a real node has of a user, and what its listeners and entities make of it. */
class StoredUsersTest {

    private static final Duration DELAY = Duration.ofHours(1);
    private static final Pattern USER_HEADER =
            Pattern.compile("context:security[a-z-]*.{4}([A-Za-z0-9+/]+)", Pattern.DOTALL);

    @RegisterExtension
    final Applications applications = new Applications();

    @AfterEach
    void logOut() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void eventsAndMessagesKeepTheUserButNoCredential() {
        ApplicationContext node =
                applications.start(Office.class, "distributed-supervisor.store.initialize-schema=always");
        DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
        Auditor auditor = node.getBean(Auditor.class);
        List<Named<Authentication>> copyable = Users.copyable().toList();
        List<Named<Authentication>> all =
                Stream.concat(copyable.stream(), Users.uncopyable()).toList();
        for (Named<Authentication> user : all) {
            Office.logIn(user.getPayload());
            supervisor.events().after(DELAY).publish(new Filed("event: " + user.getName(), false));
            supervisor.messages().after(DELAY).to(Desk.class, "first").note("message: " + user.getName());
        }
        assertThatThrownBy(supervisor.entity(Desk.class, "first")::author)
                .isInstanceOf(PrincipalUnavailableException.class);
        SecurityContextHolder.clearContext();

        List<String> rows = node.getBean(JdbcTemplate.class)
                .query("SELECT content FROM supervised_message", (row, number) -> readable(row.getBytes(1)));
        assertThat(rows)
                .hasSize(2 * all.size())
                .allSatisfy(row -> assertThat(row).doesNotContain(Users.SECRET));
        assertThat(rows)
                .as("the headers were decoded")
                .filteredOn(row -> row.contains("High Street"))
                .hasSize(2);

        ((DelayedMessages) supervisor.operations().messages()).releaseWithin(DELAY.multipliedBy(2));
        await().until(() -> auditor.seen.size() == rows.size());
        for (Named<Authentication> user : all) {
            for (String label : List.of("event: " + user.getName(), "message: " + user.getName())) {
                if (copyable.contains(user)) {
                    Office.assertSameUser(label, auditor.user(label), user.getPayload());
                } else {
                    assertThatThrownBy(auditor.user(label)::getPrincipal)
                            .isInstanceOf(PrincipalUnavailableException.class);
                }
            }
        }
    }

    /** The row, followed by its decoded headers. */
    private static String readable(byte[] content) {
        String row = new String(content, ISO_8859_1);
        return row
                + USER_HEADER
                        .matcher(row)
                        .results()
                        .map(header -> new String(Base64.getDecoder().decode(header.group(1)), ISO_8859_1))
                        .collect(Collectors.joining());
    }
}
