package io.github.distributedsupervisor.internal.node;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.group.LockFiles;
import io.github.distributedsupervisor.internal.quorum.ProcessLocks;
import io.github.distributedsupervisor.internal.support.LogText;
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

    private final LockFiles files;
    private final String supervisor;
    private final long marginMillis;
    private @Nullable String heldAs;
    private Set<String> written = Set.of();
    private boolean released;

    MemberLocks(Path directory, String supervisor, Duration lease) {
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
                    directory == null ? LockFiles.folderOfThisUserIn(temporary) : directory, supervisor, lease);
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
        try {
            if (!self.equals(heldAs)) {
                remove();
                heldAs = self;
                files.lock(idOf(self));
            }
            if (!note.equals(written)) {
                written = note;
                files.write(String.join("\n", note));
            }
        } catch (IOException e) {
            files.remove(); // an outdated note must prove nothing
            LOG.debug("cannot write a lock file, so the death of this node cannot be proven", e);
        }
    }

    @Override
    public synchronized void remove() {
        files.remove();
        heldAs = null;
        written = Set.of();
    }

    /** The lease ends with the member, also if the process lives on. The supervisor's threads may have ended. */
    @Override
    public void memberEnded() {
        CompletableFuture.delayedExecutor(marginMillis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(this::release);
    }

    /** Frees the lock as the end of the process would. */
    synchronized void release() {
        released = true;
        files.end(true);
    }
}
