package io.github.distributedsupervisor.compatibility.transactions;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Nothing in its table is unique, so a call that takes effect twice leaves two rows. JPA inserts it at the flush. */
@Entity
class Booking {
    @Id
    @GeneratedValue
    @Nullable
    UUID id;

    String account = "";
    String request = "";
    long amount;

    Booking() {}

    Booking(String account, String request, long amount) {
        this.account = account;
        this.request = request;
        this.amount = amount;
    }
}
