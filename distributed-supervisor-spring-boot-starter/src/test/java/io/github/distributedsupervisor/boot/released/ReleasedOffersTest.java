package io.github.distributedsupervisor.boot.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs keep working: the types, properties, routes and meters of a release are all there. */
class ReleasedOffersTest {

    @ParameterizedTest
    @ValueSource(strings = {"f4f6c828", "2260b4f0", "bf1dc271", "129bf865", "ee0d7997"})
    void nothingIsGoneOrChanged(String release) throws Exception {
        List<String> released = Files.readAllLines(Path.of("src/test/resources/fixtures", release, "offers.txt"));
        Set<String> today = Offers.list();

        Stream<String> gone = released.stream().filter(line -> !line.startsWith(Offers.DUTY) && !today.contains(line));
        Stream<String> newDuties = today.stream()
                .filter(line -> line.startsWith(Offers.DUTY) && !released.contains(line))
                .filter(line -> released.contains("type " + line.split(" ", -1)[1] + " can be extended"));

        assertThat(gone).as("what %s offered and this build does not", release).isEmpty();
        assertThat(newDuties)
                .as("what implementations written for %s lack; give it a default", release)
                .isEmpty();
    }
}
