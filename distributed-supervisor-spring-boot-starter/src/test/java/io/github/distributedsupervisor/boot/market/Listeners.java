package io.github.distributedsupervisor.boot.market;

import io.github.distributedsupervisor.FormerName;
import io.github.distributedsupervisor.Sensitive;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.annotation.Transactional;

/** Each test says in {@link #ACTIONS} what happens to the events with its subject. */
public class Listeners {

    static final Map<String, Action> ACTIONS = new ConcurrentHashMap<>();

    private final Orders orders;

    interface Action {
        void run(String text) throws Exception;
    }

    sealed interface Notice {
        String subject();

        String text();
    }

    record Placed(String subject, String text) {}

    record Letter(String subject, String text, @Sensitive Object secret) implements Notice {}

    record Limited(String subject) {}

    public Listeners(Orders orders) {
        this.orders = orders;
    }

    private static void act(String subject, String text) throws Exception {
        ACTIONS.getOrDefault(subject, any -> {}).run(text);
    }

    @Transactional
    @DurableEventListener("booking")
    void book(Placed event) throws Exception {
        orders.insert("booked " + event.subject());
        act(event.subject(), event.text());
    }

    @FormerName("post")
    @DurableEventListener(value = "mail", concurrency = 8, condition = "#a0.text != 'ignored'")
    void mail(Notice event) throws Exception {
        act(event.subject(), event.text());
    }

    @DurableEventListener(value = "limited", rate = "1/h")
    void limited(Limited event) throws Exception {
        act(event.subject(), "");
    }

    @EventListener
    void atOnce(Letter event) throws Exception {
        act("at once " + event.subject(), Thread.currentThread().getName());
    }
}
