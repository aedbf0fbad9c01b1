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
        "children.md, DeviceChild, @SupervisedChild",
        "non-transactional.md, Transfers, @Service",
        "guarantees.md, FencedStore, /** A table",
        "once-per-cluster.md, InvoiceJobs, @Component",
        "schedules.md, SubscriptionChild, @SupervisedChild"
    })
    void pageShowsExample(String page, String example, String begin) throws IOException {
        String code = Files.readString(
                Path.of("src/test/java/io/github/distributedsupervisor/boot/example", example + ".java"));

        assertThat(Files.readString(Path.of("../docs", page))).contains(code.substring(code.indexOf(begin)));
    }
}
