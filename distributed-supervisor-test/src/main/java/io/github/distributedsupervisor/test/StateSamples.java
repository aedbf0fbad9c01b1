package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.codec.CapturedState;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps a state as a file, so that a test fails when a later version of its class can no longer read it. Commit the file,
 * and never write it again.
 *
 * <pre>{@code
 * Path sample = Path.of("src/test/resources/states/room-1.state");
 * StateSamples.keep(sample, roomWithTwoUsers);
 * RoomChild room = StateSamples.assertRestoresStrictly(sample, new RoomChild());
 * assertThat(room.users()).containsExactly("ada", "bo");
 * }</pre>
 */
public final class StateSamples {

    private StateSamples() {}

    /**
     * Writes the state of a child to a file, unless the file exists.
     *
     * @param file the file, which is text
     * @param child a child whose state has all kinds of values that real ones have
     * @param messagePackages the packages whose classes the state may contain, besides that of the child
     * @throws io.github.distributedsupervisor.exception.InvalidMessageException when the state cannot be saved, or would
     *     not be read back equal
     */
    public static void keep(Path file, Stateful<?> child, String... messagePackages) {
        if (Files.exists(file)) {
            return;
        }
        byte[] state = CapturedState.captureChecked(child, codecOf(child, messagePackages), bytes -> false);
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(state) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the sample " + file, e);
        }
    }

    /**
     * Gives a new child the state in a file, as a node would: through {@link Stateful#upgradeState} if the version
     * differs, then {@link Stateful#restoreState}. Unlike a node, it also fails when a class lacks a saved field
     * that is not in {@code @RemovedFields}. It fails too when a new field gets no value.
     *
     * @param file what {@link #keep} has written
     * @param child a new child
     * @param messagePackages the packages whose classes the state may contain, besides that of the child
     * @param <C> the class of the child
     * @return the child, so that the test can check its values
     * @throws AssertionError when the child cannot read the state; it says why
     */
    public static <C extends Stateful<?>> C assertRestoresStrictly(Path file, C child, String... messagePackages) {
        return restored(file, child, codecOf(child, messagePackages));
    }

    private static <C extends Stateful<?>> C restored(Path file, C child, MessageCodec codec) {
        try {
            byte[] state = Base64.getMimeDecoder().decode(Files.readAllBytes(file));
            CapturedState.restore((Stateful<?>) child, state, true, codec);
            return child;
        } catch (IOException | RuntimeException e) {
            throw new AssertionError(child.getClass().getName() + " cannot read the state in " + file + ": " + e, e);
        }
    }

    private static MessageCodec codecOf(Stateful<?> child, String... messagePackages) {
        Set<String> packages = new HashSet<>(List.of(messagePackages));
        packages.add(child.getClass().getPackageName());
        return new DefaultCodec(child.getClass().getClassLoader(), packages);
    }
}
