package io.github.distributedsupervisor.compatibility.jpa;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import jakarta.persistence.Version;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

@Entity
@Table(
        uniqueConstraints = {
            @UniqueConstraint(columnNames = {"account", "request"}),
            @UniqueConstraint(columnNames = {"account", "number"})
        })
class Booking {
    @Id
    UUID id = UUID.randomUUID();

    @Version
    @Nullable
    Long version;

    String account = "";
    String request = "";
    long number;
    long amount;
    long balance;

    Booking() {}

    Booking(String account, String request, long number, long amount, long balance) {
        this.account = account;
        this.request = request;
        this.number = number;
        this.amount = amount;
        this.balance = balance;
    }
}
