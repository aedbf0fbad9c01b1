package io.github.distributedsupervisor.benchmarks;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** An endless stream of quotes from another process, and calls to the object that makes it. */
interface QuoteSource {

    /** Opens the stream with unlimited demand. The result cancels it. */
    Runnable open(Consumer<Quote> reader);

    void call(long number);

    /** Returns elements per second, and the median microseconds of a call without the stream and beside it. */
    default double[] measure() throws InterruptedException {
        double alone = medianCall();
        AtomicLong next = new AtomicLong();
        Runnable cancel = open(quote -> next.compareAndSet(quote.number(), quote.number() + 1));
        while (next.get() == 0) {
            Thread.sleep(10);
        }
        long first = next.get();
        long begin = System.nanoTime();
        Thread.sleep(700);
        double perSecond = (next.get() - first) * 1e9 / (System.nanoTime() - begin);
        long beforeCalls = next.get();
        double beside = medianCall();
        if (next.get() == beforeCalls) {
            throw new IllegalStateException("the stream has stopped or has a gap");
        }
        cancel.run();
        return new double[] {perSecond, alone, beside};
    }

    private double medianCall() {
        List<Double> micros = new ArrayList<>();
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(500);
        for (long sent = System.nanoTime(); sent < end; sent = System.nanoTime()) {
            call(micros.size());
            micros.add((System.nanoTime() - sent) / 1e3);
        }
        return Rounds.median(micros);
    }
}
