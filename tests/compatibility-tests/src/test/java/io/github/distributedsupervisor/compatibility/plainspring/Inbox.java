package io.github.distributedsupervisor.compatibility.plainspring;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.SupervisedChild;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.transaction.annotation.Transactional;

/** Receives the messages of a script. */
interface Inbox {

    Map<String, List<String>> RECEIVED = new ConcurrentHashMap<>();

    void receive(String script, String text);

    @Durable(transactional = true)
    @SupervisedChild(value = "inbox", onDemand = true)
    class InboxChild implements Inbox, Child {

        @Override
        @Transactional(Office.JDBC)
        public void receive(String script, String text) {
            RECEIVED.computeIfAbsent(script, any -> new CopyOnWriteArrayList<>())
                    .add(text);
        }
    }
}
