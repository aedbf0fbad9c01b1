package io.github.distributedsupervisor.benchmarks;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.github.distributedsupervisor.benchmarks.Mailers.OrderPlaced;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.support.TransactionTemplate;

/** Mails and bookings as tasks of db-scheduler. It deletes a task after the booking's commit, so a kill can repeat one. */
@EnableAutoConfiguration
@Import(Books.class)
class WorkOfScheduler implements Outbox {

    private final OneTimeTask<OrderPlaced> mail =
            Tasks.oneTime("mail", OrderPlaced.class).execute((task, execution) -> Books.DONE.increment());
    private final OneTimeTask<OrderPlaced> booking;
    private final Scheduler scheduler;

    WorkOfScheduler(DataSource dataSource, TransactionTemplate transaction, Books books) {
        booking = Tasks.oneTime("booking", OrderPlaced.class)
                .execute((task, execution) -> transaction.executeWithoutResult(
                        status -> books.book(task.getData().id())));
        scheduler = Mailers.WithScheduler.start(dataSource, mail, booking);
    }

    private TaskInstance<?> instance(Task task, String key) {
        return (task == Task.MAIL ? mail : booking).instance(key, new OrderPlaced(key));
    }

    @Override
    public void send(Task task, String key) {
        scheduler.scheduleIfNotExists(instance(task, key), Instant.now());
    }

    @Override
    public void sendAll(Task task, List<String> keys) {
        scheduler.scheduleBatch(
                keys.stream().<TaskInstance<?>>map(key -> instance(task, key)).toList(), Instant.now());
    }

    @Override
    public void setPaused(Task task, boolean paused) {
        if (paused) {
            scheduler.pause();
        } else {
            scheduler.resume();
        }
    }

    @Override
    public String unfinished() {
        return "scheduled_tasks";
    }
}
