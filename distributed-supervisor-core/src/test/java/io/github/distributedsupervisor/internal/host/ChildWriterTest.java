package io.github.distributedsupervisor.internal.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.node.BackLinks;
import io.github.distributedsupervisor.internal.node.HostLinks;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.Confirmation;
import io.github.distributedsupervisor.internal.turn.hosting.QuietOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.process.ChildProcess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Changes of a child that race with each other, with those of its host, and with its replacement. */
class ChildWriterTest implements RecordSaves, ChildWriter.Listener {

    private record Save(ChildRecord record, CompletableFuture<Outcome> outcome) {}

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Queue<Runnable> control = new ConcurrentLinkedQueue<>();
    private final Queue<Save> saves = new ConcurrentLinkedQueue<>();
    private final List<String> heard = new ArrayList<>();
    private final RunningChild process = process();
    private final ChildWriter writer = writer();

    private RunningChild process() {
        return new ChildProcess(
                "a",
                1,
                new Mailbox(1),
                QuietOwner.services(thread, thread, error -> {}, () -> true),
                QuietOwner.maker(new Child() {}));
    }

    private ChildWriter writer() {
        StoredSpec spec = new StoredSpec("plain", "a", new byte[0], Restart.PERMANENT, Shutdown.infinity());
        Timer timer = new Timer(thread);
        ChildWriter made = new ChildWriter(
                ChildRecord.create(spec, null, "node", UUID.randomUUID(), 0).running(0),
                new ChildWriter.Services(
                        this,
                        new Confirmations(this, () -> CompletableFuture.completedFuture(null), timer),
                        new ChildCatalog(new HostLinks(new BackLinks(), Set.of(), Map.of()), this::sleeping),
                        timer.on(control::add),
                        Time.SYSTEM,
                        this));
        made.serve(process);
        return made;
    }

    @AfterEach
    void stop() {
        thread.shutdownNow();
    }

    @Override
    public CompletableFuture<Outcome> compareAndSet(ChildRecord expected, ChildRecord update) {
        Save save = new Save(update, new CompletableFuture<>());
        saves.add(save);
        return save.outcome();
    }

    @Override
    public boolean isStored() {
        return true;
    }

    @Override
    public void runsChanged(RunningChild changer, boolean runEnded) {
        heard.add(runEnded ? "run ended" : "reminders");
    }

    @Override
    public void replaced(RunningChild earlier) {
        heard.add("replaced");
    }

    private CompletableFuture<Checkpoint> commit(int state, ChildChange more) {
        return writer.save(
                process, ChildChange.ofState(new byte[] {(byte) state}, null).then(more), Confirmation.CLUSTER);
    }

    private static ChildChange remind(String name, Long due) {
        return ChildChange.ofRuns(Collections.singletonMap(name, due), null);
    }

    /** Lets the only write that is under way succeed. */
    private ChildRecord store() {
        assertThat(saves).hasSize(1);
        Save save = saves.remove();
        save.outcome().complete(Outcome.of(true, save.record()).stored(true));
        return save.record();
    }

    private void runControl() {
        while (!control.isEmpty()) {
            control.remove().run();
        }
    }

    @Test
    void changesThatWaitShareTheNextWriteAndNeedNoControlThread() {
        CompletableFuture<Checkpoint> first = commit(1, ChildChange.NONE);
        List<CompletableFuture<Checkpoint>> later = List.of(commit(2, ChildChange.NONE), commit(3, ChildChange.NONE));

        assertThat(store().state()).containsExactly(1);
        assertThat(first).isCompletedWithValue(Checkpoint.STORED);
        assertThat(later).noneMatch(CompletableFuture::isDone);
        assertThat(store().state()).containsExactly(3);
        assertThat(later).allMatch(CompletableFuture::isDone);
        assertThat(saves).isEmpty();
        assertThat(control).isEmpty();
    }

    @Test
    void reminderThatWasMovedAndMovedBackEndsWithItsRun() {
        var unused = commit(1, remind("flush", 5L));
        StoredSpec.PlannedRun flush = store().spec().runs().get(0);
        var moved = commit(2, remind("flush", 9L));
        var movedBack = commit(3, remind("flush", 5L));
        var ran = commit(
                4,
                ChildChange.ofRuns(
                        Map.of(), new ChildChange.EndOfRun(flush, new StoredSpec.PastRun(5, 5, 5, null), null, false)));

        store();

        assertThat(RunPlanner.reminders(store().spec())).isEmpty();
        assertThat(List.of(moved, movedBack, ran)).allMatch(CompletableFuture::isDone);
    }

    @Test
    void reminderThatRunsAgainKeepsItsLastRunInASharedWrite() {
        var unused = commit(1, remind("flush", 5L));
        StoredSpec.PlannedRun flush = store().spec().runs().get(0);
        var underWay = commit(2, remind("flush", 9L));
        var movedBack = commit(3, remind("flush", 5L));
        StoredSpec.PastRun past = new StoredSpec.PastRun(5, 5, 5, null);
        var ran = commit(4, ChildChange.ofRuns(Map.of(), new ChildChange.EndOfRun(flush, past, 7L, false)));

        store();

        assertThat(store().spec().runs()).containsExactly(StoredSpec.PlannedRun.reminder("flush", 7, past));
        assertThat(List.of(underWay, movedBack, ran)).allMatch(CompletableFuture::isDone);
    }

    @Test
    void sharedWriteHasTheRemindersAsItsLastTurnLeftThem() {
        var unused = commit(1, remind("flush", 5L));
        StoredSpec.PlannedRun flush = store().spec().runs().get(0);
        var underWay = commit(2, remind("other", 6L));
        ChildChange ran = ChildChange.ofRuns(
                Map.of(), new ChildChange.EndOfRun(flush, new StoredSpec.PastRun(5, 5, 5, null), null, false));

        var setAgain = commit(3, remind("flush", 5L));
        var run = commit(4, ran);
        assertThat(RunPlanner.reminders(writer.plannedSpec())).isEqualTo(Map.of("other", 6L));
        var last = commit(5, remind("flush", 7L).then(remind("other", null)));
        assertThat(RunPlanner.reminders(writer.plannedSpec())).isEqualTo(Map.of("flush", 7L));

        store();
        ChildRecord shared = store();
        assertThat(shared.state()).containsExactly(5);
        assertThat(RunPlanner.reminders(shared.spec())).isEqualTo(Map.of("flush", 7L));
        assertThat(List.of(underWay, setAgain, run, last)).allMatch(CompletableFuture::isDone);
        runControl();
        assertThat(heard).containsExactly("reminders", "reminders", "run ended");
    }

    @Test
    void handOffHasTheEarlierChangesAndNoLaterOne() {
        var first = commit(1, ChildChange.NONE);
        var second = commit(2, remind("ship", 5L));
        writer.change(record -> record.released(null, null, 0), () -> heard.add("released"), () -> {});
        CompletableFuture<Checkpoint> late = commit(3, ChildChange.NONE);

        store();
        store();
        runControl();
        ChildRecord released = store();
        runControl();

        assertThat(List.of(first, second)).allMatch(each -> each.join() == Checkpoint.STORED);
        assertThat(released.state()).containsExactly(2);
        assertThat(RunPlanner.reminders(released.spec())).containsOnlyKeys("ship");
        assertThat(late).isCompletedExceptionally();
        assertThat(saves).isEmpty();
        assertThat(heard).contains("released");
    }

    @Test
    void refusedWriteConfirmsNothingAndStopsTheChildOnce() {
        List<CompletableFuture<Checkpoint>> all = List.of(commit(1, ChildChange.NONE), commit(2, ChildChange.NONE));
        writer.afterFencing(record -> record, record -> heard.add("saved after fencing"));

        saves.remove().outcome().complete(Outcome.of(false, writer.record()));
        runControl();

        assertThat(all).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(heard).containsExactly("replaced");
    }

    @Test
    void stateIsNotSavedWithoutTheRemindersOfARefusedWrite() {
        var refused = commit(1, remind("ship", 5L));
        var later = commit(2, ChildChange.NONE);
        writer.change(record -> record.released(null, new byte[] {2}, 0), () -> {}, () -> heard.add("not released"));

        saves.remove().outcome().complete(Outcome.of(false, writer.record()));
        runControl();

        assertThat(saves).isEmpty();
        assertThat(List.of(refused, later)).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(heard).containsExactly("replaced", "not released");
    }

    /** The store may still take a save when the Hazelcast member has ended. */
    @Test
    void stateIsNotSavedWithoutTheRemindersOfAWriteWithoutAnOutcome() {
        List<CompletableFuture<Checkpoint>> all = List.of(commit(1, remind("ship", 5L)), commit(2, ChildChange.NONE));

        saves.remove().outcome().completeExceptionally(new IllegalStateException("the supervisor is closed"));

        assertThat(saves).isEmpty();
        assertThat(all).allMatch(CompletableFuture::isCompletedExceptionally);
    }

    @Test
    void changeOfAnEarlierInstanceIsRefused() {
        writer.serve(process());

        assertThat(commit(1, ChildChange.NONE)).isCompletedExceptionally();
        assertThat(saves).isEmpty();
    }

    @Test
    void changeThatTheBackupsMayLackIsWrittenAgainBeforeItIsConfirmed() {
        CompletableFuture<Checkpoint> commit = commit(1, ChildChange.NONE);
        Save onlyInMap = saves.remove();
        onlyInMap.outcome().complete(Outcome.of(true, onlyInMap.record()).found());

        await().until(() -> !saves.isEmpty());
        assertThat(commit).isNotDone();
        assertThat(store().state()).containsExactly(1);
        assertThat(commit.join()).isEqualTo(Checkpoint.STORED);
    }

    @Test
    void laterChangeIsNotConfirmedWithAnEarlierOneThatIsWrittenAgain() {
        CompletableFuture<Checkpoint> first = commit(1, ChildChange.NONE);
        var second = commit(2, ChildChange.NONE);
        Save onlyInMap = saves.remove();
        onlyInMap.outcome().complete(Outcome.of(true, onlyInMap.record()).found());

        CompletableFuture<Checkpoint> third = commit(3, ChildChange.NONE);
        store();
        first.complete(second.join()); // as the policy does

        assertThat(third).isNotDone();
        assertThat(store().state()).containsExactly(3);
        assertThat(third).isCompletedWithValue(Checkpoint.STORED);
    }

    @Test
    void plannedSpecHasTheRemindersOfATurnThatIsNotWrittenYet() {
        var unused = commit(1, remind("ship", 5L));

        assertThat(RunPlanner.reminders(writer.plannedSpec())).containsOnlyKeys("ship");
    }
}
