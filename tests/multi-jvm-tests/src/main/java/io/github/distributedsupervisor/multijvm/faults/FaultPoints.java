package io.github.distributedsupervisor.multijvm.faults;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Makes a process wait at a {@link FaultPoint} of a child until the test has killed a node. The test writes the point
 * and the name of the child into the file {@value #ARMED}. The process that reaches the point creates the file
 * {@value #REACHED} and waits until the test deletes {@value #ARMED}.
 */
public final class FaultPoints {

    /** Contains the point, a space and the name of the child. */
    public static final String ARMED = "armed-point";
    /** Created by the process that waits. */
    public static final String REACHED = "reached-point";
    /** The name at a point where a child does not know its own. */
    public static final String ANY_CHILD = "*";

    private static final long POLL_MILLIS = 5;
    private static final long LONGEST_SECONDS = 20;

    private final Path armed;
    private final Path reached;
    private volatile boolean watching;

    FaultPoints(Path directory) {
        this.armed = directory.resolve(ARMED);
        this.reached = directory.resolve(REACHED);
    }

    /** Without this call, the process never waits. */
    void watch() {
        watching = true;
    }

    /** Called when a child reaches a point. Blocks for at most 20 s if the test has chosen this point. */
    void reach(FaultPoint point, String name) {
        if (!watching) {
            return;
        }
        try {
            if (isArmed(point, name)) {
                Files.createFile(reached);
                awaitGo();
            }
        } catch (FileAlreadyExistsException e) {
            // another child has come first
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isArmed(FaultPoint point, String name) throws IOException {
        return Files.exists(armed)
                && !Files.exists(reached)
                && Files.readString(armed).equals(point + " " + name);
    }

    private void awaitGo() throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(LONGEST_SECONDS);
        while (Files.exists(armed) && System.nanoTime() < end) {
            Thread.sleep(POLL_MILLIS);
        }
    }
}
