package io.github.distributedsupervisor.suspending

import io.github.distributedsupervisor.Child
import io.github.distributedsupervisor.ChildSpec
import io.github.distributedsupervisor.SupervisedChild
import io.github.distributedsupervisor.exception.StreamEndedException
import io.github.distributedsupervisor.test.SupervisorCluster
import java.time.Duration
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.onCompletion
import kotlinx.coroutines.flow.take
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.awaitility.Awaitility.await
import org.junit.jupiter.api.Test

data class Stroke(val number: Int)

interface Tower {
    fun strokes(): Flow<Stroke>

    fun endings(): Flow<Int>

    fun ended(): Int
}

@SupervisedChild("tower")
class TowerChild : Tower, Child {

    private val ended = MutableStateFlow(0)

    override fun strokes() = flow {
        for (number in 1..Int.MAX_VALUE) {
            emit(Stroke(number))
            if (number % 700 == 0) delay(1)
        }
    }.onCompletion { ended.value++ }

    override fun endings() = ended

    override fun ended() = ended.value
}

/** A method of a child returns a Flow. */
class FlowIT {

    @Test
    fun flowArrivesInOrderIsCancelledAndEndsWithItsChild() {
        SupervisorCluster.builder().nodes(2).classes(BellApplication::class.java).start().use { cluster ->
            cluster.supervisor().startChild(ChildSpec.of("tower").name("tower"))
            for (node in 0..1) {
                val tower = cluster.supervisor(node).child("tower", Tower::class.java)

                assertThat(runBlocking { tower.strokes().take(2_000).toList() }).isEqualTo((1..2_000).map(::Stroke))
                await().atMost(Duration.ofSeconds(30)).until { tower.ended() == node + 1 }
            }
            val endings = cluster.supervisor().child("tower", Tower::class.java).endings()
            assertThatThrownBy { runBlocking { endings.collect { cluster.supervisor().terminateChild("tower") } } }
                .isInstanceOf(StreamEndedException::class.java)
        }
    }
}
