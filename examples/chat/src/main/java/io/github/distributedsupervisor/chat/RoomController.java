package io.github.distributedsupervisor.chat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.web.ServerSentEvents;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Connects pages with rooms, on whichever node those run. */
@RestController
class RoomController {

    private static final String ROOM = "/rooms/{id:[a-z0-9-]{1,40}}";

    private final DistributedSupervisor supervisor;
    private final Assistant assistant;

    record Said(String author, String text) {
        Said {
            if (author.isBlank() || author.length() > 40 || text.isBlank() || text.length() > 1_000) {
                throw new IllegalArgumentException("a name has 1 to 40 characters, and a text 1 to 1000");
            }
        }
    }

    record About(String node, boolean scripted) {}

    RoomController(DistributedSupervisor supervisor, Assistant assistant) {
        this.supervisor = supervisor;
        this.assistant = assistant;
    }

    /** When a stream ends, the browser connects again and names the last line that it has. */
    @GetMapping(ROOM)
    Flux<ServerSentEvent<Object>> events(
            @PathVariable String id, @RequestHeader(name = "Last-Event-ID", defaultValue = "0") long after) {
        var lines = room(id).lines(after)
                .map(line -> event("line", line).id("" + line.id()).build());
        var drafts = room(id).drafts().map(draft -> event("draft", draft).build());
        return ServerSentEvents.of(Flux.merge(lines, drafts));
    }

    private static ServerSentEvent.Builder<Object> event(String name, Object data) {
        return ServerSentEvent.builder(data).event(name);
    }

    @PostMapping(ROOM + "/lines")
    Mono<Void> say(@PathVariable String id, @RequestBody Said said) {
        return waiting(() -> room(id).say(said.author(), said.text()));
    }

    @PostMapping(ROOM + "/answer")
    Mono<Void> ask(@PathVariable String id, @RequestBody Said said) {
        return waiting(() -> room(id).ask(said.author(), said.text()));
    }

    @DeleteMapping(ROOM + "/answer")
    Mono<Void> stop(@PathVariable String id) {
        return waiting(room(id)::stopAnswer);
    }

    @GetMapping("/about")
    About about() {
        return new About(supervisor.operations().local().node().name(), assistant.isScripted());
    }

    private Room room(String id) {
        return supervisor.entity("room", id, Room.class);
    }

    private static Mono<Void> waiting(Runnable call) {
        return Mono.<Void>fromRunnable(call).subscribeOn(Schedulers.boundedElastic());
    }
}
