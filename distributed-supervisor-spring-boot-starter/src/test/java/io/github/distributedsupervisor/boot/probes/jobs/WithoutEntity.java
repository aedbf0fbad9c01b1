package io.github.distributedsupervisor.boot.probes.jobs;

import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An application with only a job and a listener. It has its own package, in which the starter finds no entity. */
@EnableAutoConfiguration
@EnableScheduling
public class WithoutEntity {

    record Paid(String order) {}

    @OncePerCluster("report")
    @Scheduled(fixedDelayString = "1h")
    void report() {}

    @DurableEventListener("mail")
    void mail(Paid event) {}
}
