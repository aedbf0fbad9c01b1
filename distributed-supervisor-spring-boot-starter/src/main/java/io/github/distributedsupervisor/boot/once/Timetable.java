package io.github.distributedsupervisor.boot.once;

import java.util.List;

/** The schedules that one job has on this node. Those of a scoped bean can change. Any thread. */
final class Timetable {

    private volatile List<Schedule> schedules;
    private volatile Runnable follower = () -> {};

    Timetable(List<Schedule> schedules) {
        this.schedules = schedules;
    }

    /** Empty while the job is switched off. */
    List<Schedule> schedules() {
        return schedules;
    }

    /** Sets the short action by which the newest child of the job learns of a change. */
    void follow(Runnable action) {
        follower = action;
    }

    void replace(List<Schedule> others) {
        schedules = others;
        follower.run();
    }
}
