package io.github.distributedsupervisor.kotlinentities

import io.github.distributedsupervisor.DistributedSupervisor
import io.github.distributedsupervisor.EntityChild
import io.github.distributedsupervisor.SupervisedEntity
import io.github.distributedsupervisor.boot.DurableEventListener
import java.util.UUID
import java.util.concurrent.CopyOnWriteArrayList
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.awaitility.Awaitility.await
import org.junit.jupiter.api.Test
import org.slf4j.LoggerFactory
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.runApplication
import org.springframework.context.ApplicationEventPublisher
import org.springframework.core.env.Environment
import org.springframework.transaction.annotation.Transactional

private val confirmed = CopyOnWriteArrayList<Added>()

data class Lines(val articles: List<String> = emptyList())

data class Added(val cart: String, val article: String)

class SoldOut : RuntimeException()

interface Basket {
    @Throws(SoldOut::class)
    fun add(article: String): Lines
}

/** Open, because Kotlin's Spring plugin does not know the annotation. */
@SupervisedEntity("basket")
open class BasketChild(private val events: ApplicationEventPublisher) : EntityChild<Lines>(Lines()), Basket {

    // none of these keeps data beside the state
    private val log = LoggerFactory.getLogger(javaClass)
    private val rare = setOf("gold")
    private val title by lazy { "basket " + id() }

    @Autowired private lateinit var environment: Environment

    @Transient private var last = ""

    @Transactional
    override fun add(article: String): Lines {
        setState(Lines(state().articles + article))
        events.publishEvent(Added(id(), article))
        log.debug("{} of {} gets {} after {}", title, environment.activeProfiles, article, last)
        last = article
        return if (article in rare) throw SoldOut() else state()
    }
}

@SpringBootApplication
class BasketApplication {

    @Transactional
    @DurableEventListener("confirmation")
    fun confirm(event: Added) {
        confirmed.add(event)
    }
}

class EntityIT {

    @Test
    fun anEntityRollsBackWithItsEvents() {
        runApplication<BasketApplication>(
            "--distributed-supervisor.cluster.name=${UUID.randomUUID()}",
            "--distributed-supervisor.cluster.port=22800",
        ).use {
            val basket = it.getBean(DistributedSupervisor::class.java).entity(Basket::class.java, "7")

            basket.add("tea")
            assertThatThrownBy { basket.add("gold") }.isInstanceOf(SoldOut::class.java)

            assertThat(basket.add("milk")).isEqualTo(Lines(listOf("tea", "milk")))
            await().untilAsserted { assertThat(confirmed).containsExactlyInAnyOrder(Added("7", "tea"), Added("7", "milk")) }
        }
    }
}
