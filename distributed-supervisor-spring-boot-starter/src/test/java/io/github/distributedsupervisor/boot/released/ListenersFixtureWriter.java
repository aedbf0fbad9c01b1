package io.github.distributedsupervisor.boot.released;

import java.nio.file.Path;
import java.util.stream.Stream;

/** Writes the same data in the recommended set-up of 0.6.0, whose nodes also have the rows {@code ~listeners}. */
final class ListenersFixtureWriter {

    private ListenersFixtureWriter() {}

    public static void main(String[] arguments) throws Exception {
        // the default of 400 attempts would leave no dead letter
        Stream<String> attempts = Stream.of("distributed-supervisor.messages.max-attempts=10");
        EventsFixtureWriter.write(
                Path.of(arguments[0]),
                Stream.concat(Stream.of(EventsFixtureWriter.mode("v0.6")), attempts)
                        .toArray(String[]::new));
    }
}
