package io.github.distributedsupervisor.chat;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.Consumption;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** A room runs once in the cluster. It is durable, so a line that anybody has seen survives the death of its node. */
@SupervisedChild(value = "room", onDemand = true)
class RoomChild implements Room, Child, Stateful<RoomChild.State> {

    private static final int KEPT = 200;
    private static final int LONGEST_ANSWER = 4_000;
    /** Keeps the state below 1 MB, whatever the alphabet. */
    private static final int KEPT_CHARACTERS = 200_000;

    private final Assistant assistant;
    private final ArrayDeque<Line> recent = new ArrayDeque<>();
    private final Sinks.Many<Line> lines = Sinks.many().replay().limit(KEPT);
    private final Sinks.Many<Draft> drafts = Sinks.many().replay().latestOrDefault(Draft.NONE);
    private Draft draft = Draft.NONE;
    private Consumption answer = () -> {};
    private @Nullable ChildContext context;

    record State(List<Line> recent, Draft draft) {}

    RoomChild(Assistant assistant) {
        this.assistant = assistant;
    }

    @Override
    public void onStart(ChildContext newContext) {
        context = newContext;
        endAnswer(" [interrupted]");
    }

    @Override
    public void say(String author, String text) {
        add(new Line(lastId() + 1, author, text));
    }

    @Override
    public void ask(String author, String text) {
        stopAnswer();
        say(author, text);
        show(new Draft(true, ""));
        answer = Objects.requireNonNull(context)
                .consume(assistant.answer(List.copyOf(recent)), this::append, this::failed, () -> endAnswer(""));
    }

    @Override
    public void stopAnswer() {
        endAnswer(" [stopped]");
    }

    @Override
    public Flux<Line> lines(long after) {
        long known =
                after <= lastId() ? after : 0; // without a database, a room begins again after all nodes have stopped
        return lines.asFlux().filter(line -> line.id() > known);
    }

    @Override
    public Flux<Draft> drafts() {
        return drafts.asFlux();
    }

    private void append(String token) {
        show(new Draft(true, draft.text() + token));
        if (draft.text().length() > LONGEST_ANSWER) {
            endAnswer(" [too long]");
        }
    }

    private void failed(Throwable failure) {
        LoggerFactory.getLogger(RoomChild.class).warn("the model has failed", failure);
        endAnswer(" [the model has failed; see the log]");
    }

    private void endAnswer(String remark) {
        answer.cancel();
        if (draft.writing()) {
            say(Assistant.NAME, draft.text().strip() + remark);
            show(Draft.NONE);
        }
    }

    private void show(Draft next) {
        draft = next;
        drafts.tryEmitNext(next);
    }

    private void add(Line line) {
        recent.add(line);
        while (recent.size() > KEPT
                || recent.stream().mapToInt(each -> each.text().length()).sum() > KEPT_CHARACTERS) {
            recent.remove();
        }
        lines.tryEmitNext(line);
    }

    private long lastId() {
        return recent.isEmpty() ? 0 : recent.getLast().id();
    }

    @Override
    public State captureState() {
        return new State(List.copyOf(recent), draft);
    }

    @Override
    public void restoreState(State state) {
        state.recent().forEach(this::add);
        draft = state.draft();
    }
}
