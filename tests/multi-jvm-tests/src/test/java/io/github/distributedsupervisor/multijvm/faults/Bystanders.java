package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.multijvm.bookings.BookingApplication;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;

/** Lets a reminder, messages and events fail throughout the faults, and checks the healthy work beside them. */
final class Bystanders {

    private static final ConditionFactory PATIENTLY =
            await().atMost(BookingClients.PATIENCE).pollInterval(Duration.ofMillis(200));

    private final Bookings bookings;
    private int round;

    /** Must come before the start of the nodes. */
    Bystanders(Bookings bookings) {
        this.bookings = bookings;
        bookings.cluster.addOption("-D" + BookingApplication.WITH_BYSTANDERS + "=true");
    }

    void beginFailures() {
        bookings.clients.retry("shaky fail -");
    }

    /** Awaits a healthy event. Then each replica gets a bad call, a valid one and a plain request. */
    void assertUnharmed() {
        round++;
        String note = "(" + round + ")";
        bookings.clients.retry("shaky publish " + note);
        PATIENTLY.untilAsserted(
                () -> assertThat(bookings.clients.retry("shaky read -")).contains(note));
        for (int replica : bookings.replicas()) {
            // the replica may still be recovering from the fault
            PATIENTLY.untilAsserted(
                    () -> assertThat(bookings.clients.send(replica, "shaky call -", BookingClients.PATIENCE))
                            .startsWith("failed ArithmeticException"));
            assertThat(bookings.ask(replica, "shaky read -")).contains(note).doesNotContain("failed");
            PATIENTLY.untilAsserted(() -> bookings.ask(replica, "borrow"));
        }
    }

    /** Discards the messages and events, each of which must have failed first. */
    void endFailures() {
        PATIENTLY.until(() -> {
            bookings.clients.retry("shaky discard -");
            return bookings.number("select count(*) from supervised_message where receiver like 'shaky%'") == 0;
        });
    }
}
