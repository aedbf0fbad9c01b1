package com.example.accounts;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import org.jspecify.annotations.Nullable;

/** One change of a balance. The amounts of an account add up to its balance. */
@Entity
class Booking {

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    @Nullable
    Long id;

    String account = "";
    long amount;

    /** For JPA. */
    Booking() {}

    Booking(String account, long amount) {
        this.account = account;
        this.amount = amount;
    }
}
