package io.github.distributedsupervisor;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/** A worker that connects to an address. One that begins with "down" fails, "hang" hangs, and "deaf" also ignores its interruption. */
@SupervisedChild("feed")
public class FeedChild implements Child, Stateful<Integer> {

    /** The addresses of all starts, by name. */
    private static final Map<String, List<String>> STARTS = new ConcurrentHashMap<>();

    static final Set<String> REPAIRED = ConcurrentHashMap.newKeySet();
    static final CompletableFuture<Void> END_OF_DEAFNESS = new CompletableFuture<>();

    private final String address;
    private int calls;

    public FeedChild(String address) {
        this.address = address;
    }

    static ChildSpec spec(String name, String address) {
        return ChildSpec.of(FeedChild.class)
                .name(name)
                .args(address)
                .shutdown(Shutdown.timeout(Duration.ofMillis(500)))
                .backOff(Duration.ofMillis(20), Duration.ofMillis(50));
    }

    static List<String> startsOf(String name) {
        return STARTS.computeIfAbsent(name, any -> new CopyOnWriteArrayList<>());
    }

    @Override
    public void onStart(ChildContext context) throws InterruptedException {
        startsOf(context.name()).add(address);
        if (address.startsWith("down") && !REPAIRED.contains(address)) {
            throw new IllegalStateException("no answer from " + address);
        } else if (address.equals("hang")) {
            new CountDownLatch(1).await();
        } else if (address.equals("deaf")) {
            END_OF_DEAFNESS.join();
        }
    }

    @Override
    public Object onCall(Object message) {
        return address + " " + ++calls;
    }

    @Override
    public Integer captureState() {
        return calls;
    }

    @Override
    public void restoreState(Integer state) {
        calls = state;
    }
}
