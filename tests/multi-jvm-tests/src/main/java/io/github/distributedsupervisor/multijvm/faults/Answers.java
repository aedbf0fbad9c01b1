package io.github.distributedsupervisor.multijvm.faults;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;

/** What a node tells the test that started it: lines on standard output, one for each command on standard input. */
final class Answers {

    /** The beginning of each answer. Other lines are not for the test. */
    static final String MARK = "@";

    private Answers() {}

    static synchronized void send(String text) {
        System.out.println(MARK + " " + text);
        System.out.flush();
    }

    /** Answers commands until the test ends. Then ends the process at once, so that no node outlives its test. */
    static void serve(UnaryOperator<String> commands) throws IOException {
        send("ready");
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            send(commands.apply(line));
        }
        Runtime.getRuntime().halt(3);
    }
}
