package io.github.distributedsupervisor.boot.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest(classes = SeatChildTest.Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
@AutoConfigureTestSupervisor
class SeatChildTest {

    @EnableAutoConfiguration
    static class Application {}

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor test;

    // testing:reminder
    @Test
    void anUnpaidSeatBecomesFree() {
        Seat seat = supervisor.entity(Seat.class, "12A");
        seat.reserve();

        test.advance(Duration.ofMinutes(14));
        assertThat(seat.isTaken()).isTrue();

        test.advance(Duration.ofMinutes(1));
        assertThat(seat.isTaken()).isFalse();
    }
    // testing:end

    @Test
    void aPaidSeatStaysTaken() {
        Seat seat = supervisor.entity(Seat.class, "12A");
        seat.reserve();
        seat.pay();

        test.advance(Duration.ofHours(1));

        assertThat(seat.isTaken()).isTrue();
    }
}
