package io.github.distributedsupervisor.multijvm.bookings;

import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.once.ScheduledRun;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** A job that inserts a row for each due time, without checking whether there is one. */
class EachSecond {

    private final JdbcTemplate sql;
    private final Traps traps;

    EachSecond(JdbcTemplate sql, Traps traps) {
        this.sql = sql;
        this.traps = traps;
    }

    @Scheduled(cron = "* * * * * *")
    @OncePerCluster("job")
    @Transactional
    public void run() {
        long due = ScheduledRun.current().orElseThrow().scheduledFor().toEpochMilli();
        sql.update("insert into job_run (due) values (?)", due);
        traps.pass("job", "job", Long.toString(due));
    }
}
