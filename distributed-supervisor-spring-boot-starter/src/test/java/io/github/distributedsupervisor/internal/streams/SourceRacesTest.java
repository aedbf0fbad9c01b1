package io.github.distributedsupervisor.internal.streams;

import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.RETURNS_DEFAULTS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.turn.work.BackgroundWork;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A publisher on another thread gets its demand and its cancellation although the child's thread waits for it. The mocks
 * never run what is given to that thread, and let a signal of the subscriber arrive in the middle of an element.
 */
class SourceRacesTest {

    /** On newer JDKs, {@code wait} is no native method, so a mock would replace it and keep the lock. */
    private final ServedStream stream = mock(
            ServedStream.class,
            call -> call.getMethod().getName().equals("wait") ? call.callRealMethod() : RETURNS_DEFAULTS.answer(call));

    private final BackgroundWork work = mock(RETURNS_DEEP_STUBS);
    private final Flow.Subscription subscription = mock();
    private final Source source =
            new Source(stream, new Source.Origin(work, "prices()"), mock(Child.class), mock(Envelope.class));

    @BeforeEach
    void subscribe() {
        when(work.services().executor()).thenReturn(Runnable::run);
        doAnswer(flush -> {
                    source.followBuffer();
                    return null;
                })
                .when(stream)
                .flush();
        doReturn(true).when(stream).hasRoom();
        source.onSubscribe(subscription);
    }

    @Test
    void readsOnAfterAPullHasMetARequest() throws InterruptedException {
        Thread pull = new Thread(source::followBuffer);
        AtomicBoolean pullSawNoDemand = new AtomicBoolean();
        AtomicBoolean requested = new AtomicBoolean();
        when(stream.hasRoom())
                .thenAnswer(forTheElement -> {
                    pull.start();
                    return awaitWithoutLock(pullSawNoDemand);
                })
                .thenAnswer(forThePull -> {
                    pullSawNoDemand.set(true);
                    return awaitWithoutLock(requested);
                });

        source.onNext("first");
        requested.set(true);
        pull.join();

        assertReadsOnAfterAFullBuffer();
    }

    @Test
    void readsOnAfterAPullHasMetTheFirstElement() {
        when(work.isOwnThread()).thenAnswer(beforeTheThreadIsKnown -> {
            source.followBuffer();
            return false;
        });

        source.onNext("first");

        assertReadsOnAfterAFullBuffer();
    }

    @Test
    void cancelsIfTheStreamEndsWhileAnElementArrives() {
        source.onNext("first");
        doReturn(false).when(stream).hasRoom();
        when(stream.hasEnded())
                .thenAnswer(justBeforeTheEnd -> {
                    source.followBuffer();
                    return false;
                })
                .thenReturn(true);

        source.onNext("second");

        verify(subscription).cancel();
    }

    /** The methods of the mocked stream are still synchronized. */
    private boolean awaitWithoutLock(AtomicBoolean condition) throws InterruptedException {
        while (!condition.get()) {
            stream.wait(1);
        }
        return true;
    }

    private void assertReadsOnAfterAFullBuffer() {
        doReturn(false).when(stream).hasRoom();
        source.onNext("second");
        verify(subscription, times(2)).request(1);

        doReturn(true).when(stream).hasRoom();
        source.followBuffer();

        verify(subscription, times(3)).request(1);
    }
}
