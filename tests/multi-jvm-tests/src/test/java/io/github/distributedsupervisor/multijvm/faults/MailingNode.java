package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.multijvm.mailing.MailingApplication;
import java.io.IOException;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;

/** Runs a replica of the {@link MailingApplication}. */
final class MailingNode {

    private MailingNode() {}

    public static void main(String[] arguments) {
        try {
            ApplicationContext context = SpringApplication.run(MailingApplication.class, arguments);
            Answers.serve(command -> answer(context, command));
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(MailingNode.class).error("the node dies", e);
        } finally {
            Runtime.getRuntime().halt(3);
        }
    }

    private static String answer(ApplicationContext context, String command) {
        DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
        return switch (command) {
            case "add" ->
                "count="
                        + supervisor
                                .entity(MailingApplication.Counter.class, "1")
                                .add();
            case "age" ->
                "nanos="
                        + (System.nanoTime()
                                - context.getBean(MailingApplication.class).createdNanos());
            case "listed" ->
                "count="
                        + supervisor
                                .operations()
                                .role()
                                .orElseThrow()
                                .activeNodes()
                                .size();
            case "local" -> String.join("=1 ", supervisor.localChildren().keySet()) + "=1";
            case "accept" -> "lost=" + supervisor.operations().acceptLostNodes();
            default -> "error: unknown command";
        };
    }
}
