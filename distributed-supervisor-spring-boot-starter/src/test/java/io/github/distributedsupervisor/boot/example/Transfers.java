package io.github.distributedsupervisor.boot.example;

import io.github.distributedsupervisor.DistributedSupervisor;
import org.springframework.stereotype.Service;

@Service
class Transfers {

    /** Each method does nothing if it has seen the id before. */
    interface Account {
        void withdraw(String id, long cents) throws IllegalArgumentException;

        void deposit(String id, long cents);
    }

    private final DistributedSupervisor supervisor;

    Transfers(DistributedSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    void transfer(String id, String from, String to, long cents) {
        supervisor.entity("account", from, Account.class).withdraw(id, cents);
        supervisor.entity("account", to, Account.class).deposit(id, cents);
    }
}
