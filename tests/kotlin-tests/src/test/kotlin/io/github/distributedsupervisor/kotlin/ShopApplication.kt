package io.github.distributedsupervisor.kotlin

import io.github.distributedsupervisor.Child
import io.github.distributedsupervisor.ChildSpec
import io.github.distributedsupervisor.DistributedSupervisor
import io.github.distributedsupervisor.Stateful
import io.github.distributedsupervisor.SupervisedChild
import io.github.distributedsupervisor.boot.once.OncePerCluster
import io.github.distributedsupervisor.boot.once.ScheduledRun
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.delay
import kotlinx.coroutines.withContext
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Component

@SpringBootApplication
@EnableScheduling
class ShopApplication

data class Item(val article: String, val count: Int = 1, val note: String? = null)

data class Content(val owner: String, val items: List<Item> = emptyList())

sealed interface Receipt {
    data class Paid(val items: Int) : Receipt

    data object Empty : Receipt
}

interface Cart {
    fun add(item: Item): Content

    fun content(): Content

    fun pay(): Receipt
}

@SupervisedChild("cart")
class CartChild(owner: String) : Cart, Child, Stateful<Content> {

    private var content = Content(owner)

    override fun add(item: Item): Content {
        content = content.copy(items = content.items + item)
        return content
    }

    override fun content() = content

    override fun pay() = if (content.items.isEmpty()) Receipt.Empty else Receipt.Paid(content.items.sumOf { it.count })

    override fun captureState() = content

    override fun restoreState(state: Content) {
        content = state
    }
}

/** Puts an item into the cart "stock" when a run begins, and another when it ends. */
@Component
class Deliveries(private val supervisor: DistributedSupervisor) {

    @Scheduled(fixedRate = 50)
    @OncePerCluster("deliveries")
    suspend fun deliver() {
        note("begin")
        delay(100)
        note("end")
    }

    private suspend fun note(step: String) = withContext(Dispatchers.IO) {
        val due = ScheduledRun.current().orElseThrow().scheduledFor()
        supervisor.getOrStart("stock", ChildSpec.of(CartChild::class.java).args("shop"))
        supervisor.child("stock", Cart::class.java).add(Item(step, note = due.toString()))
    }
}
