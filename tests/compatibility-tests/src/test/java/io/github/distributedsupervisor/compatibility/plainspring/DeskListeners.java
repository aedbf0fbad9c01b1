package io.github.distributedsupervisor.compatibility.plainspring;

import io.github.distributedsupervisor.boot.DurableEventListener;
import org.springframework.stereotype.Component;

@Component
class DeskListeners {

    record Told(String script, String text) {}

    @DurableEventListener("inbox-listener")
    void on(Told event) {
        new Inbox.InboxChild().receive(event.script(), event.text());
    }
}
