package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.bridge.ChildMailbox;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A task that calls this method of a child, and so gets the method's transaction. */
record MethodTask(Method method, ChildMailbox.Task task) implements ChildMailbox.Task {

    @Override
    public @Nullable CompletionStage<?> run(Child child) throws Exception {
        return task.run(child);
    }
}
