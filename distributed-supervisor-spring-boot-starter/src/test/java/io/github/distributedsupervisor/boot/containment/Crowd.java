package io.github.distributedsupervisor.boot.containment;

import io.github.distributedsupervisor.boot.DurableEventListener;

/** Listeners for one event, which together would run three times as many attempts as the pool has connections. */
class Crowd {

    static final int LISTENERS = 8;

    record ToAll(String step) {}

    @DurableEventListener("crowd-0")
    void on0(ToAll event) throws Exception {
        Plant.run(event.step());
    }

    @DurableEventListener("crowd-1")
    void on1(ToAll event) throws Exception {
        Plant.run(event.step());
    }

    @DurableEventListener("crowd-2")
    void on2(ToAll event) throws Exception {
        Plant.run(event.step());
    }

    @DurableEventListener("crowd-3")
    void on3(ToAll event) throws Exception {
        Plant.run(event.step());
    }

    @DurableEventListener("crowd-4")
    void on4(ToAll event) throws Exception {
        Plant.run(event.step());
    }

    @DurableEventListener("crowd-5")
    void on5(ToAll event) throws Exception {
        Plant.run(event.step());
    }

    @DurableEventListener("crowd-6")
    void on6(ToAll event) throws Exception {
        Plant.run(event.step());
    }

    @DurableEventListener("crowd-7")
    void on7(ToAll event) throws Exception {
        Plant.run(event.step());
    }
}
