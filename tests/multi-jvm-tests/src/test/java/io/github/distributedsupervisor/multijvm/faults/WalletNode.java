package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.multijvm.wallets.Wallets;
import io.github.distributedsupervisor.multijvm.wallets.Wallets.Wallet;
import java.io.IOException;
import java.util.Arrays;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs {@link Wallets}, and credits them on command. */
public class WalletNode {

    public static void main(String[] arguments) throws IOException {
        ConfigurableApplicationContext context =
                SpringApplication.run(Wallets.class, Arrays.copyOfRange(arguments, 1, arguments.length));
        Answers.serve(command -> {
            if (command.equals("close")) {
                context.close();
                return "closed=1";
            }
            return credit(context.getBean(DistributedSupervisor.class), command.split(" ", -1));
        });
    }

    /** The command has a wallet, and the first and last of its keys. Key number n must get the answer n. */
    private static String credit(DistributedSupervisor supervisor, String[] command) {
        Wallet wallet = supervisor.entity("keyed-wallet", command[0], Wallet.class);
        int wrong = 0;
        try {
            for (int key = Integer.parseInt(command[1]); key <= Integer.parseInt(command[2]); key++) {
                long answer = key % 2 == 0 ? wallet.credit("key-" + key) : wallet.creditInTransaction("key-" + key);
                wrong += answer == key ? 0 : 1;
            }
            return "wrong=" + wrong + " balance=" + wallet.balance();
        } catch (SupervisorException e) {
            System.err.println("a call has failed: " + e);
            return "wrong=" + wrong + " refused=1";
        }
    }
}
