package io.github.distributedsupervisor.sample.web;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.sample.feed.Crash;
import io.github.distributedsupervisor.sample.node.NodeCommands;
import io.github.distributedsupervisor.sample.node.NodeCommands.Command;
import io.github.distributedsupervisor.sample.node.NodeLauncher;
import io.github.distributedsupervisor.sample.node.NodeLauncher.Launched;
import io.github.distributedsupervisor.sample.trading.Confirmations;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Executes the actions of the buttons on the page. */
@RestController
@RequestMapping("/api")
@ResponseStatus(HttpStatus.ACCEPTED)
class ControlController {

    private static final int MOST_NODES = 8;
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

    private final DistributedSupervisor supervisor;
    private final NodeCommands commands;
    private final NodeLauncher launcher;
    private final @Nullable Confirmations confirmations;
    private final boolean open;

    /** @param open whether users of other machines may use the buttons */
    ControlController(
            DistributedSupervisor supervisor,
            NodeCommands commands,
            NodeLauncher launcher,
            @Nullable Confirmations confirmations,
            @Value("${ticker-wall.open-buttons:false}") boolean open) {
        this.open = open;
        this.confirmations = confirmations;
        this.supervisor = supervisor;
        this.commands = commands;
        this.launcher = launcher;
    }

    /**
     * Refuses requests from other machines and from pages of other sites that are open in the same browser. Without the
     * permission of this application, scripts of other sites cannot set the header. If another site uses a host name
     * that points to this machine, that name is not in {@link #LOOPBACK}.
     */
    @ModelAttribute
    void onlyFromThePage(
            @RequestHeader("X-Ticker-Wall") String mark,
            @RequestHeader HttpHeaders headers,
            HttpServletRequest request) {
        InetSocketAddress host = headers.getHost();
        boolean here = host != null
                && LOOPBACK.contains(host.getHostString())
                && new InetSocketAddress(request.getRemoteAddr(), 0)
                        .getAddress()
                        .isLoopbackAddress();
        if (!open && !here) {
            throw new ResponseStatusException(
                    HttpStatus.FORBIDDEN,
                    "the buttons work on this machine only; ticker-wall.open-buttons=true opens them to whoever reaches"
                            + " this port");
        }
    }

    @PostMapping("/nodes")
    Launched add() throws IOException {
        if (supervisor.nodes().size() >= MOST_NODES) {
            throw new ResponseStatusException(HttpStatus.CONFLICT, MOST_NODES + " nodes are enough for one machine");
        }
        return launcher.launch();
    }

    @GetMapping("/processes/{pid}")
    @ResponseStatus(HttpStatus.OK)
    Map<String, Boolean> process(@PathVariable long pid) {
        return Map.of("alive", launcher.isAlive(pid));
    }

    @PostMapping("/nodes/{id}/stop")
    void stop(@PathVariable String id) {
        end(id, Command.STOP);
    }

    @PostMapping("/nodes/{id}/kill")
    void kill(@PathVariable String id) {
        end(id, Command.KILL);
    }

    @PostMapping("/children/{name}/crash")
    void crash(@PathVariable String name) {
        if (supervisor.whereis(name).isEmpty()) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND, "no child '" + name + "'");
        }
        supervisor.cast(name, new Crash("the Crash button was pressed"));
    }

    @PostMapping("/provider/{state:up|down}")
    void provider(@PathVariable String state) {
        if (confirmations == null) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND, "there are no trades without a database");
        }
        confirmations.setProviderDown(state.equals("down"));
    }

    @ExceptionHandler
    ProblemDetail failed(SupervisorException e) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, e.getMessage());
    }

    private void end(String id, Command command) {
        if (!commands.send(id, command)) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND, "no node '" + id + "'");
        }
    }
}
