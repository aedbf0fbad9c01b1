package io.github.distributedsupervisor;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Counts its calls, and tells with which argument it was created. */
@SupervisedChild("mailer")
@Durable(false)
public class MailerChild implements Child, Stateful<Integer> {

    /** The name and the argument of each instance that has started. */
    static final List<String> STARTS = new CopyOnWriteArrayList<>();

    private final Object sender;
    private ChildContext context;
    private int count;

    public MailerChild(Object sender) {
        this.sender = sender;
    }

    static ChildSpec spec(String name, Object sender) {
        return ChildSpec.of(MailerChild.class).name(name).args(sender);
    }

    @Override
    public void onStart(ChildContext started) {
        context = started;
        if (sender.equals("nobody")) {
            throw new IllegalStateException("no sender");
        }
        STARTS.add(started.name() + " " + sender);
    }

    @Override
    public Object onCall(Object message) {
        switch ((String) message) {
            case "add" -> count++;
            case "remind" -> context.remind("later", context.now().plus(Duration.ofDays(1)));
            case "refuse" -> throw new IllegalArgumentException("refused");
            default -> {}
        }
        return sender + " " + count;
    }

    @Override
    public Integer captureState() {
        return count;
    }

    @Override
    public void restoreState(Integer state) {
        count = state;
    }
}
