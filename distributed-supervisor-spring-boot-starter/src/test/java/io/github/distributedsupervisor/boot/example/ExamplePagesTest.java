package io.github.distributedsupervisor.boot.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The documentation shows the examples as they are compiled. */
class ExamplePagesTest {

    @ParameterizedTest
    @CsvSource({
        "workers/children.md, example/DeviceChild, @SupervisedChild",
        "workers/non-transactional.md, example/Transfers, @Service",
        "reference/guarantees.md, example/FencedStore, /** A table",
        "guide/jobs.md, example/InvoiceJobs, @Component",
        "guide/messages.md, guide/SeatChild, @SupervisedEntity",
        "workers/state.md, example/SubscriptionChild, @SupervisedChild"
    })
    void pageShowsExample(String page, String example, String begin) throws IOException {
        String code =
                Files.readString(Path.of("src/test/java/io/github/distributedsupervisor/boot", example + ".java"));

        assertThat(Files.readString(Path.of("../docs", page))).contains(code.substring(code.indexOf(begin)));
    }
}
