package com.example.accounts;

import io.github.distributedsupervisor.DistributedSupervisor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/** A command that runs from the same jar. Its profile makes the process a client, which hosts no account and ends by itself. */
@Component
@Profile("bonus")
class Bonus implements ApplicationRunner {

    private static final Logger LOGGER = LoggerFactory.getLogger(Bonus.class);
    private static final long CENTS = 500;

    private final DistributedSupervisor supervisor;

    Bonus(DistributedSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    @Override
    public void run(ApplicationArguments arguments) {
        for (String id : arguments.getNonOptionArgs()) {
            long balance = supervisor.existingEntity(Account.class, id).deposit(null, CENTS);
            LOGGER.info("{} now has {} cents", id, balance);
        }
    }
}
