package io.github.distributedsupervisor.compatibility.plainspring;

import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;

/** The code that runs both as a bean and as a transactional child. */
@Component
class DeskBean implements Desk {

    int count;

    private Object perform(String id) throws Exception {
        count++;
        Script.of(id).runs.add(System.currentTimeMillis());
        return Script.of(id).method.call();
    }

    void end() {}

    @Override
    @Transactional(Office.JPA)
    public Object runWithJpa(String script) throws Exception {
        return perform(script);
    }

    @Override
    @Transactional(Office.JDBC)
    public Object runWithJdbc(String script) throws Exception {
        return perform(script);
    }

    @Override
    @Transactional(Office.JDBC)
    public Object runAndEnd(String script) throws Exception {
        end();
        return perform(script);
    }

    @Override
    @Transactional(value = Office.JPA, timeout = 1)
    public Object runWithinASecond(String script) throws Exception {
        return perform(script);
    }

    @Override
    @Transactional(value = Office.JDBC, isolation = Isolation.REPEATABLE_READ)
    public Object runRepeatably(String script) throws Exception {
        return perform(script);
    }

    @Override
    @Transactional(Office.JPA)
    public Object runWithoutKey(String script) throws Exception {
        return perform(script);
    }

    @Override
    @Transactional(Office.JPA)
    public void runMessage(String script) throws Exception {
        perform(script);
    }

    @Override
    public void runWithoutTransaction(String script) throws Exception {
        perform(script);
    }

    @Override
    public int count() {
        return count;
    }
}
