package io.github.distributedsupervisor.compatibility.transactions;

import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.once.ScheduledRun;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Books once for each due time. A run fails at the flush while {@link #FAILS} is set. */
@Service
@ConditionalOnProperty("shop.billing")
class Billing {

    static final AtomicBoolean FAILS = new AtomicBoolean();
    static final List<String> FAILED = new CopyOnWriteArrayList<>();

    private final Bookings bookings;
    private final Vouchers vouchers;

    Billing(Bookings bookings, Vouchers vouchers) {
        this.bookings = bookings;
        this.vouchers = vouchers;
    }

    @Scheduled(cron = "* * * * * *")
    @OncePerCluster("billing")
    @Transactional
    void bill() {
        String due = ScheduledRun.current().orElseThrow().scheduledFor().toString();
        bookings.save(new Booking("billing", due, 1));
        if (FAILS.get()) {
            vouchers.saveAll(List.of(new Voucher(due), new Voucher(due)));
            FAILED.add(due);
        }
    }
}
