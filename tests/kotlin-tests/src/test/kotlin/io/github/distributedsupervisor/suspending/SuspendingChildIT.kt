package io.github.distributedsupervisor.suspending

import io.github.distributedsupervisor.Child
import io.github.distributedsupervisor.ChildSpec
import io.github.distributedsupervisor.SupervisedChild
import io.github.distributedsupervisor.exception.InvalidMessageException
import io.github.distributedsupervisor.test.SupervisorCluster
import java.time.Duration
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.awaitility.Awaitility.await
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.ExtendWith
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.availability.AvailabilityChangeEvent
import org.springframework.boot.availability.AvailabilityState
import org.springframework.boot.test.system.CapturedOutput
import org.springframework.boot.test.system.OutputCaptureExtension
import org.springframework.context.event.EventListener
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.Scheduled

@SpringBootApplication
@EnableScheduling
class BellApplication

data class Rang(val who: String) : AvailabilityState

interface Bell {
    fun steps(): String

    suspend fun ring(): String
}

@SupervisedChild("bell")
class BellChild : Bell, Child {

    private var steps = ""

    @Scheduled(fixedDelay = 20)
    suspend fun tick() = step("tick")

    @EventListener
    suspend fun heard(event: AvailabilityChangeEvent<Rang>) = step(event.state.who)

    private suspend fun step(name: String) {
        steps += "<$name"
        delay(20)
        steps += ">"
    }

    override fun steps() = steps

    override suspend fun ring() = "rung"
}

/** Suspending functions of a child. */
@ExtendWith(OutputCaptureExtension::class)
class SuspendingChildIT {

    private fun withBell(test: (SupervisorCluster, Bell) -> Unit) =
        SupervisorCluster.builder().nodes(1).classes(BellApplication::class.java).start().use { cluster ->
            cluster.supervisor().startChild(ChildSpec.of("bell").name("bell"))
            test(cluster, cluster.supervisor().child("bell", Bell::class.java))
        }

    @Test
    fun scheduledMethodsAndListenersSuspend() = withBell { cluster, bell ->
        AvailabilityChangeEvent.publish(cluster.node(0).applicationContext(), Rang("ann"))

        await().atMost(Duration.ofSeconds(30)).until { bell.steps().contains("<tick><tick>") }
        assertThat(bell.steps()).contains("<ann>").matches("(<[a-z]+>)+")
    }

    @Test
    fun callOfASuspendFunctionSaysWhatToDo(output: CapturedOutput) = withBell { _, bell ->
        assertThat(output.all).contains("BellChild.ring is a suspend function")
        assertThatThrownBy { runBlocking { bell.ring() } }
            .isInstanceOf(InvalidMessageException::class.java)
            .hasMessageContaining("CompletableFuture")
    }
}
