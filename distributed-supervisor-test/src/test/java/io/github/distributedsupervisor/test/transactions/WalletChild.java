package io.github.distributedsupervisor.test.transactions;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Due;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.transaction.annotation.Transactional;

@Durable(transactional = true)
@SupervisedChild(value = "wallet", onDemand = true, answers = Wallet.Refused.class)
@Transactional
public class WalletChild implements Wallet, Child, Stateful<Integer> {

    private static final AtomicInteger CONFLICTS = new AtomicInteger();

    int sum;
    private ChildContext context;

    @Override
    public void onStart(ChildContext started) {
        context = started;
    }

    @Override
    public int add(Thrown thrown) throws IOException {
        sum++;
        switch (thrown) {
            case NOTHING -> {}
            case ANSWER -> throw new Refused();
            case CHECKED -> throw new IOException("as asked");
            case CAST_TO_ITSELF -> context.self().cast("again");
            case CONFLICT_ONCE -> {
                if (CONFLICTS.getAndIncrement() % 2 == 0) {
                    throw new CannotAcquireLockException("as asked");
                }
            }
        }
        return sum;
    }

    @Override
    public int addKeyed(String key, Thrown thrown) throws IOException {
        return add(thrown);
    }

    @Override
    public int addOnce() {
        return ++sum;
    }

    @Override
    public int addAndEnd(String key) {
        context.terminate();
        return ++sum;
    }

    @Override
    @Transactional(rollbackFor = Exception.class, noRollbackFor = Refused.class)
    public int addWithRules(Thrown thrown) throws IOException {
        return add(thrown);
    }

    @Override
    @jakarta.transaction.Transactional(rollbackOn = IOException.class, dontRollbackOn = Refused.class)
    public int addWithJakartaRules(Thrown thrown) throws IOException {
        return add(thrown);
    }

    @Override
    @Transactional(readOnly = true)
    public int addReadOnly(Thrown thrown) throws IOException {
        return add(thrown);
    }

    @Override
    @Transactional(readOnly = true)
    public int sum() {
        return sum;
    }

    @Override
    public void onSchedule(Due due) {
        sum++;
    }

    @Override
    public Object onCall(Object message) {
        context.remind("add", Duration.ofMinutes(1));
        return sum;
    }

    @Override
    public Integer captureState() {
        return sum;
    }

    @Override
    public void restoreState(Integer state) {
        sum = state;
    }
}
