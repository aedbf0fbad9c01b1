package io.github.distributedsupervisor.boot.web;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedChild;
import java.time.Duration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.http.HttpStatus;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** An application that sends the lines of rooms, with and without {@link ServerSentEvents}. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({Rooms.RoomChild.class, Rooms.Routes.class})
class Rooms {

    record Line(long id, String text) {}

    interface Room {
        void say(String text);

        /** A negative number is refused. */
        Flux<Line> lines(long after);
    }

    @Scope("prototype")
    @SupervisedChild(value = "room", onDemand = true, answers = ResponseStatusException.class)
    static class RoomChild implements Room, Child {

        private final Sinks.Many<Line> lines = Sinks.many().replay().all();
        private long last;

        @Override
        public void say(String text) {
            switch (text) {
                case "crash" -> throw new IllegalStateException("as told");
                case "fail" -> lines.tryEmitError(new IllegalStateException("secret\nforged"));
                case "complete" -> lines.tryEmitComplete();
                default -> lines.tryEmitNext(new Line(++last, text));
            }
        }

        @Override
        public Flux<Line> lines(long after) {
            if (after < 0) {
                throw new ResponseStatusException(HttpStatus.FORBIDDEN);
            }
            return lines.asFlux().filter(line -> line.id() > after);
        }
    }

    @RestController
    record Routes(DistributedSupervisor supervisor) {

        private Room room(String id) {
            return supervisor.entity("room", id, Room.class);
        }

        @GetMapping("/rooms/{id}")
        Flux<ServerSentEvent<Object>> events(
                @PathVariable String id, @RequestHeader(name = "Last-Event-ID", defaultValue = "0") long after) {
            return ServerSentEvents.of(
                    room(id).lines(after)
                            .map(line -> ServerSentEvent.builder(line)
                                    .id("" + line.id())
                                    .build()),
                    Duration.ofMillis(100));
        }

        @GetMapping("/existing/{id}")
        Flux<ServerSentEvent<Object>> existing(@PathVariable String id) {
            return ServerSentEvents.of(
                    supervisor.existingEntity("room", id, Room.class).lines(0));
        }

        @GetMapping(
                path = "/plain/{id}",
                produces = {"text/event-stream", "application/x-ndjson"})
        Flux<Line> plain(@PathVariable String id) {
            return room(id).lines(0);
        }
    }
}
