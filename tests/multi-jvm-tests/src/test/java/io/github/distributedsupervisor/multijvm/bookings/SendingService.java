package io.github.distributedsupervisor.multijvm.bookings;

import io.github.distributedsupervisor.DistributedSupervisor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** A bean that sends durable messages without money. A repeated request sends nothing, because its row is there. */
record SendingService(DistributedSupervisor supervisor, JdbcTemplate sql, TransactionTemplate transaction) {

    long send(String sender, String key, boolean rollsBack) {
        String receiver = Purse.receiverOf(key);
        transaction.executeWithoutResult(status -> {
            if (BookingSql.insertUnlessPresent(
                    sql, "into sent (request, sender, receiver) values (?, ?, ?)", key, sender, receiver)) {
                supervisor.messages().to(Purse.TYPE, receiver, Purse.class).receive(key, 0);
            }
            if (rollsBack) {
                status.setRollbackOnly();
            }
        });
        return 0;
    }
}
