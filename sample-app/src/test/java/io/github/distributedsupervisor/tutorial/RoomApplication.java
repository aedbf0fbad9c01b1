package io.github.distributedsupervisor.tutorial;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import java.util.TreeSet;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

// readme
@SpringBootApplication
class RoomApplication {

    public static void main(String[] arguments) {
        SpringApplication.run(RoomApplication.class, arguments);
    }

    interface Room {
        int join(String user) throws IllegalArgumentException;
    }

    @SupervisedChild(value = "room", onDemand = true, passivateAfter = "2m", answers = IllegalArgumentException.class)
    static class RoomChild implements Room, Child, Stateful<TreeSet<String>> {
        private final TreeSet<String> users = new TreeSet<>();

        public int join(String user) { // one call at a time, on one node of the cluster
            if (user.isBlank()) throw new IllegalArgumentException("a user needs a name");
            users.add(user);
            return users.size();
        }

        public TreeSet<String> captureState() { // moves along when nodes come and go
            return users;
        }

        public void restoreState(TreeSet<String> state) {
            users.addAll(state);
        }
    }

    @Bean
    ApplicationRunner user(DistributedSupervisor supervisor) {
        return arguments -> {
            Room room = supervisor.entity("room", "lobby", Room.class); // starts with its first call, on any node
            System.out.println(room.join("user of node " + supervisor.nodes().size()) + " in the room");
        };
    }
}
// end
