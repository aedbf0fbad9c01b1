package io.github.distributedsupervisor.compatibility.plainspring;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;

@Durable(transactional = true)
@SupervisedChild(value = "desk", onDemand = true, answers = Desk.Refused.class)
class DeskChild extends DeskBean implements Child, Stateful<Integer> {

    private ChildContext context;

    @Override
    public void onStart(ChildContext started) {
        context = started;
    }

    @Override
    void end() {
        context.terminate();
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
