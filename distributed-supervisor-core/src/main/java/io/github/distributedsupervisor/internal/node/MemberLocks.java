package io.github.distributedsupervisor.internal.node;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.database.LockFiles;
import io.github.distributedsupervisor.internal.cluster.majority.ProcessLocks;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Gives each supervisor of a Hazelcast member a lock file, whose name follows from the id of the member. */
final class MemberLocks implements ProcessLocks {

    private static final Logger LOG = LogText.logger(MemberLocks.class);

    /** A cleaner of temporary files deletes those that have not changed for days. Also the pause after a failure. */
    static final long RENEW_MILLIS = 60_000;

    private final Time time;
    private final LockFiles files;
    private final String supervisor;
    private final long marginMillis;
    private @Nullable String heldAs;
    private Set<String> written = Set.of();
    private boolean locked;
    private long renewMillis;
    private boolean released;

    MemberLocks(Path directory, String supervisor, Duration lease, Time time) {
        this.time = time;
        this.marginMillis = Authority.marginOf(lease).toMillis();
        this.files = new LockFiles(directory);
        this.supervisor = supervisor;
    }

    /** @param directory null for a folder of this user in the temporary one */
    static ProcessLocks of(HazelcastInstance member, String supervisor, @Nullable Path directory, Duration lease) {
        MemberLocks locks;
        try {
            Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
            locks = new MemberLocks(
                    directory == null ? LockFiles.folderOfThisUserIn(temporary) : directory,
                    supervisor,
                    lease,
                    Time.SYSTEM);
        } catch (IOException e) {
            LOG.debug("there is no folder for lock files, so the death of this node cannot be proven", e);
            return NONE;
        }
        // for a supervisor that is closed by then; after an OutOfMemoryError, Hazelcast sends no event
        member.getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleState.SHUTDOWN) {
                locks.memberEnded();
            }
        });
        return locks;
    }

    /** An id in the form that {@link LockFiles} knows. */
    private String idOf(String node) {
        UUID hash = UUID.nameUUIDFromBytes((supervisor + "@" + node).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits(hash.getMostSignificantBits()) + "@";
    }

    @Override
    public Sight lookAt(String node) {
        String id = idOf(node);
        if (!files.exists(id)) {
            return new Sight.Missing();
        }
        try {
            String note = files.noteIfDead(id);
            return note == null ? new Sight.Held() : new Sight.Free(note.lines().collect(Collectors.toSet()));
        } catch (IOException e) {
            LOG.debug("cannot read the lock file of node {}", node, e);
            return new Sight.Missing();
        }
    }

    @Override
    public synchronized void hold(String self, Set<String> note) {
        if (released) {
            return;
        }
        boolean due = time.millis() >= renewMillis;
        // a file that was locked is never created again, because it would look free for a moment
        if (!self.equals(heldAs) || (due && !locked)) {
            lock(self);
            due = true;
        }
        if (due || !note.equals(written)) {
            renewMillis = time.millis() + RENEW_MILLIS;
            written = note;
            try {
                files.write(String.join("\n", note));
            } catch (IOException e) {
                LOG.debug("cannot write the lock file, so the death of this node does not count as a stop", e);
            }
        }
    }

    private void lock(String self) {
        remove();
        heldAs = self;
        try {
            files.lock(idOf(self));
            locked = true;
        } catch (IOException e) {
            files.remove();
            LOG.debug("cannot lock a file, so the death of this node cannot be proven", e);
        }
    }

    @Override
    public synchronized void remove() {
        files.remove();
        heldAs = null;
        locked = false;
        written = Set.of();
    }

    /** The lease ends with the member, also if the process lives on. The supervisor's threads may have ended. */
    @Override
    public void memberEnded() {
        Thread thread = new Thread(this::release, "supervisor-" + supervisor + "-unlock");
        thread.setDaemon(true);
        CompletableFuture.delayedExecutor(marginMillis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(thread::start);
    }

    /** Frees the lock as the end of the process would. */
    synchronized void release() {
        released = true;
        files.end(true);
    }
}
