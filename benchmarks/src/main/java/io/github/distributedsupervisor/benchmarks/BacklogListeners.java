package io.github.distributedsupervisor.benchmarks;

import io.github.distributedsupervisor.boot.DurableEventListener;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.springframework.context.annotation.Profile;

/** The listeners of {@link BacklogBenchmark}. Each needs a method of its own, because its name is a constant. */
@Profile(BacklogBenchmark.PROFILE)
class BacklogListeners {

    /** Gets a permit for each {@link Fresh} or {@link Limited} event that was handled. */
    final Semaphore handled = new Semaphore(0);

    interface Work {}

    /** Fails in each of the first five listeners. */
    record Failing() implements Work {}

    record ForFive() implements Work {}

    record ForFifty() implements Work {}

    record Fresh(boolean fails) {}

    record Limited() {}

    private static void work(Work event) {
        if (event instanceof Failing) {
            fail();
        }
    }

    private static void fail() {
        throw new IllegalStateException("the provider is down, as the benchmark intends");
    }

    @DurableEventListener("fresh")
    void fresh(Fresh event) {
        if (event.fails()) {
            LockSupport.parkNanos(20_000_000); // keeps the retries due
            fail();
        }
        handled.release();
    }

    @DurableEventListener(value = "limited", rate = "2/s")
    void limited(Limited event) {
        handled.release();
    }

    @DurableEventListener("busy-1")
    void busy1(Work event) {
        work(event);
    }

    @DurableEventListener("busy-2")
    void busy2(Work event) {
        work(event);
    }

    @DurableEventListener("busy-3")
    void busy3(Work event) {
        work(event);
    }

    @DurableEventListener("busy-4")
    void busy4(Work event) {
        work(event);
    }

    @DurableEventListener("busy-5")
    void busy5(Work event) {
        work(event);
    }

    @DurableEventListener("busy-6")
    void busy6(ForFifty event) {}

    @DurableEventListener("busy-7")
    void busy7(ForFifty event) {}

    @DurableEventListener("busy-8")
    void busy8(ForFifty event) {}

    @DurableEventListener("busy-9")
    void busy9(ForFifty event) {}

    @DurableEventListener("busy-10")
    void busy10(ForFifty event) {}

    @DurableEventListener("busy-11")
    void busy11(ForFifty event) {}

    @DurableEventListener("busy-12")
    void busy12(ForFifty event) {}

    @DurableEventListener("busy-13")
    void busy13(ForFifty event) {}

    @DurableEventListener("busy-14")
    void busy14(ForFifty event) {}

    @DurableEventListener("busy-15")
    void busy15(ForFifty event) {}

    @DurableEventListener("busy-16")
    void busy16(ForFifty event) {}

    @DurableEventListener("busy-17")
    void busy17(ForFifty event) {}

    @DurableEventListener("busy-18")
    void busy18(ForFifty event) {}

    @DurableEventListener("busy-19")
    void busy19(ForFifty event) {}

    @DurableEventListener("busy-20")
    void busy20(ForFifty event) {}

    @DurableEventListener("busy-21")
    void busy21(ForFifty event) {}

    @DurableEventListener("busy-22")
    void busy22(ForFifty event) {}

    @DurableEventListener("busy-23")
    void busy23(ForFifty event) {}

    @DurableEventListener("busy-24")
    void busy24(ForFifty event) {}

    @DurableEventListener("busy-25")
    void busy25(ForFifty event) {}

    @DurableEventListener("busy-26")
    void busy26(ForFifty event) {}

    @DurableEventListener("busy-27")
    void busy27(ForFifty event) {}

    @DurableEventListener("busy-28")
    void busy28(ForFifty event) {}

    @DurableEventListener("busy-29")
    void busy29(ForFifty event) {}

    @DurableEventListener("busy-30")
    void busy30(ForFifty event) {}

    @DurableEventListener("busy-31")
    void busy31(ForFifty event) {}

    @DurableEventListener("busy-32")
    void busy32(ForFifty event) {}

    @DurableEventListener("busy-33")
    void busy33(ForFifty event) {}

    @DurableEventListener("busy-34")
    void busy34(ForFifty event) {}

    @DurableEventListener("busy-35")
    void busy35(ForFifty event) {}

    @DurableEventListener("busy-36")
    void busy36(ForFifty event) {}

    @DurableEventListener("busy-37")
    void busy37(ForFifty event) {}

    @DurableEventListener("busy-38")
    void busy38(ForFifty event) {}

    @DurableEventListener("busy-39")
    void busy39(ForFifty event) {}

    @DurableEventListener("busy-40")
    void busy40(ForFifty event) {}

    @DurableEventListener("busy-41")
    void busy41(ForFifty event) {}

    @DurableEventListener("busy-42")
    void busy42(ForFifty event) {}

    @DurableEventListener("busy-43")
    void busy43(ForFifty event) {}

    @DurableEventListener("busy-44")
    void busy44(ForFifty event) {}

    @DurableEventListener("busy-45")
    void busy45(ForFifty event) {}

    @DurableEventListener("busy-46")
    void busy46(ForFifty event) {}

    @DurableEventListener("busy-47")
    void busy47(ForFifty event) {}

    @DurableEventListener("busy-48")
    void busy48(ForFifty event) {}

    @DurableEventListener("busy-49")
    void busy49(ForFifty event) {}

    @DurableEventListener("busy-50")
    void busy50(ForFifty event) {}
}
