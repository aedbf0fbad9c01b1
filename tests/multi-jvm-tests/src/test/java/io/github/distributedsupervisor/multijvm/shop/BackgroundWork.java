package io.github.distributedsupervisor.multijvm.shop;

import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.once.ScheduledRun;
import io.github.distributedsupervisor.multijvm.faults.WitnessFile;
import io.github.distributedsupervisor.test.internal.witness.WitnessLog;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The listener and the job. Each run inserts a row with the time of the machine's monotonic clock. */
@Component
class BackgroundWork {

    private final JdbcTemplate sql;
    private final Gates gates;
    private final WitnessFile witness;

    BackgroundWork(JdbcTemplate sql, Gates gates, WitnessFile witness) {
        this.sql = sql;
        this.gates = gates;
        this.witness = witness;
    }

    @DurableEventListener(ShopApplication.LISTENER)
    @Transactional
    void confirm(CartChild.OrderPlaced event) {
        gates.pass(ShopApplication.LISTENER, () -> insert("LISTENER", event.key()));
    }

    @Scheduled(cron = "* * * * * *")
    @OncePerCluster(ShopApplication.JOB)
    @Transactional
    public void sendInvoices() {
        ScheduledRun run = ScheduledRun.current().orElseThrow();
        witness.write(System.nanoTime(), run.name(), run.incarnation(), WitnessLog.Event.TICK, 0, "");
        insert("JOB", run.scheduledFor().toString());
    }

    void insert(String kind, String key) {
        sql.update("insert into background values (?, ?, ?)", kind, key, System.nanoTime());
    }
}
