package io.github.distributedsupervisor.multijvm.faults;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** One step of a long run with {@link Bookings}. */
record Fault(String name, Executable cause) {

    private static final Pattern ONLY = Pattern.compile(System.getProperty("faults.only", ""));

    /** Those whose names match {@code -Dfaults.only}. */
    static List<Fault> chosen(Fault... all) {
        return Stream.of(all).filter(fault -> ONLY.matcher(fault.name()).find()).toList();
    }
}
