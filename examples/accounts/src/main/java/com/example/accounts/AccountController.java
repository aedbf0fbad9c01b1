package com.example.accounts;

import io.github.distributedsupervisor.DistributedSupervisor;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** The HTTP interface. The starter gives each failed call its status. */
@RestController
@RequestMapping("/accounts")
class AccountController {

    private static final String KEY = "Idempotency-Key";
    private static final long LARGEST_AMOUNT = 1_000_000_000;

    private final DistributedSupervisor supervisor;
    private final Bookings bookings;

    record Booked(long balance) {}

    AccountController(DistributedSupervisor supervisor, Bookings bookings) {
        this.supervisor = supervisor;
        this.bookings = bookings;
    }

    /** Reads the table, so it wakes no account. */
    @GetMapping
    List<Bookings.Balance> list() {
        return bookings.highestBalances();
    }

    @PutMapping("/{id}")
    Account.Statement open(@PathVariable String id) {
        return supervisor.entity(Account.class, id).open();
    }

    @GetMapping("/{id}")
    Account.Statement read(@PathVariable String id) {
        return existing(id).statement();
    }

    @PostMapping("/{id}/deposits")
    Booked deposit(
            @PathVariable String id,
            @RequestHeader(name = KEY, required = false) @Nullable String key,
            @RequestParam long amount) {
        return new Booked(existing(id).deposit(key == null ? null : unquoted(key), checked(amount)));
    }

    @PostMapping("/{id}/transfers")
    Booked transfer(
            @PathVariable String id,
            @RequestHeader(KEY) String key,
            @RequestParam String to,
            @RequestParam long amount) {
        existing(to).statement(); // 404 for an unknown receiver
        return new Booked(existing(id).transfer(unquoted(key), to, checked(amount)));
    }

    private Account existing(String id) {
        return supervisor.existingEntity(Account.class, id);
    }

    /** The header's value belongs in quotes, but many clients omit them. Both forms are the same key. */
    private static String unquoted(String key) {
        return key.length() >= 2 && key.startsWith("\"") && key.endsWith("\"")
                ? key.substring(1, key.length() - 1).replaceAll("\\\\([\"\\\\])", "$1")
                : key;
    }

    private static long checked(long amount) {
        if (amount < 1 || amount > LARGEST_AMOUNT) {
            throw new ResponseStatusException(
                    HttpStatus.BAD_REQUEST, "The amount must be 1 to " + LARGEST_AMOUNT + ".");
        }
        return amount;
    }
}
