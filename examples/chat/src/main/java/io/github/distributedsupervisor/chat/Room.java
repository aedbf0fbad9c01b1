package io.github.distributedsupervisor.chat;

import io.github.distributedsupervisor.Unconfirmed;
import reactor.core.publisher.Flux;

/** A conversation of people and an assistant. */
interface Room {

    void say(String author, String text);

    /** Says something, and lets the assistant answer it instead of an earlier question. */
    void ask(String author, String text);

    void stopAnswer();

    /** The recent lines after the one with this number, and all that follow. */
    Flux<Line> lines(long after);

    /** The answer that the assistant is writing, each time it grows. Only the finished line has to wait for its save. */
    @Unconfirmed
    Flux<Draft> drafts();

    record Draft(boolean writing, String text) {
        static final Draft NONE = new Draft(false, "");
    }
}
