package io.github.distributedsupervisor.compatibility.transactions;

import io.github.distributedsupervisor.Once;
import io.github.distributedsupervisor.RequestKey;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

interface Cart {

    record Receipt(UUID purchase, List<String> articles) {}

    /** Also uses up the voucher, and sets a reminder with the name of the article. */
    @Once
    int add(String article, String voucher, Duration reminder);

    Receipt checkOut(@RequestKey String key, String voucher);

    List<String> articles();

    List<String> reminders();
}
