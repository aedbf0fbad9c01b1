package io.github.distributedsupervisor;

import java.nio.channels.ClosedByInterruptException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records its runs. Messages tell it to set and cancel reminders. */
@SupervisedChild("reminder")
public class ReminderChild implements Child {

    static final Map<String, List<Due>> RUNS = new ConcurrentHashMap<>();
    static final Map<String, Integer> CRASHES = new ConcurrentHashMap<>();

    private ChildContext context;

    static List<Due> runsOf(String name) {
        return RUNS.computeIfAbsent(name, any -> new CopyOnWriteArrayList<>());
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
    }

    @Override
    public Object onCall(Object message) {
        if (message instanceof Duration delay) {
            context.remind("wake-up", delay);
        } else if (message instanceof String reminder && reminder.startsWith("remind ")) {
            context.remind(reminder.substring("remind ".length()), Duration.ZERO);
        } else if (message.equals("hourly, skipping")) {
            context.remind("wake-up", Schedule.every(Duration.ofHours(1)).missed(Schedule.Missed.SKIP));
        } else if (message.equals("cancel")) {
            return context.cancelReminder("wake-up");
        }
        return List.copyOf(context.reminders().keySet());
    }

    @Override
    public void onCast(Object message) throws InterruptedException {
        Thread.sleep(Long.parseLong(((String) message).substring("sleep ".length())));
    }

    @Override
    public void onSchedule(Due due) throws Exception {
        runsOf(context.name()).add(due);
        if (due.name().equals("again")) {
            context.remind("again", Duration.ofSeconds(1));
        } else if (due.name().equals("endless") && runsOf(context.name()).size() == 1) {
            try {
                Thread.sleep(Duration.ofHours(1).toMillis());
            } catch (InterruptedException e) {
                throw new ClosedByInterruptException(); // as a channel does
            }
        }
        if (due.name().equals("slow")) {
            Thread.sleep(1_000);
        }
        if (CRASHES.computeIfPresent(context.name(), (name, left) -> left == 0 ? null : left - 1) != null) {
            throw new IllegalStateException("as told");
        }
    }
}
