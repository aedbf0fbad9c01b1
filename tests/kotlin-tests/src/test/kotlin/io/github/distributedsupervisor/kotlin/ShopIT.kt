package io.github.distributedsupervisor.kotlin

import io.github.distributedsupervisor.Child
import io.github.distributedsupervisor.ChildSpec
import io.github.distributedsupervisor.SupervisedChild
import io.github.distributedsupervisor.test.SupervisorCluster
import io.github.distributedsupervisor.test.SupervisorClusterTest
import java.time.Duration
import org.assertj.core.api.Assertions.assertThat
import org.awaitility.Awaitility.await
import org.junit.jupiter.api.Test

/** The Kotlin application runs on two nodes. */
@SupervisorClusterTest(nodes = 2, classes = [ShopApplication::class])
class ShopIT {

    @Test
    fun dataClassesCrossNodesAndMoveAsState(cluster: SupervisorCluster) {
        cluster.supervisor().startChild(ChildSpec.of(CartChild::class.java).name("cart").args("ann"))
        cluster.awaitSettled()
        val host = cluster.awaitRunning("cart").node()
        val cart = cluster.supervisor(1 - host).child("cart", Cart::class.java)
        val items = listOf(Item("tea", 2, "green"), Item("cup"))

        assertThat(cart.content()).isEqualTo(Content("ann"))
        assertThat(cart.pay()).isEqualTo(Receipt.Empty)
        assertThat(cart.add(items[0])).isEqualTo(Content("ann", listOf(items[0])))
        cart.add(items[1])
        cluster.stop(host)

        assertThat(cart.content()).isEqualTo(Content("ann", items))
        assertThat(cart.pay()).isEqualTo(Receipt.Paid(3))
    }

    @Test
    fun collectionsOfKotlinCrossNodes(cluster: SupervisorCluster) {
        cluster.supervisor().startChild(ChildSpec.of(Echo::class.java).name("echo"))
        cluster.awaitSettled()
        val other = cluster.supervisor(1 - cluster.awaitRunning("echo").node())
        val values = listOf(
            emptyList<Item>(),
            emptySet<Item>(),
            emptyMap<String, Item>(),
            setOf(Item("tea"), Item("cup")),
            mapOf("tea" to emptyList<Item>()),
            "tea" to 2,
        )

        assertThat(values).allSatisfy { assertThat(other.call<Any>("echo", it)).isEqualTo(it) }
    }

    @SupervisedChild("echo")
    class Echo : Child {
        override fun onCall(message: Any) = message
    }

    @Test
    fun suspendingJobRunsOnceAtATime(cluster: SupervisorCluster) {
        cluster.awaitSettled()
        val host = cluster.awaitRunning("deliveries").node()
        cluster.awaitRunning("stock")
        val stock = cluster.supervisor(1 - host).child("stock", Cart::class.java)
        awaitMore(stock)

        cluster.stop(host)
        awaitMore(stock)

        val runs = stock.content().items.windowed(2, 2)
        assertThat(runs.map { run -> run.map { it.article } }).containsOnly(listOf("begin", "end"))
        assertThat(runs).allMatch { (begin, end) -> begin.note == end.note }
        assertThat(runs.map { it[0].note }).doesNotHaveDuplicates()
    }

    private fun awaitMore(stock: Cart) {
        val before = stock.content().items.size
        await().atMost(Duration.ofSeconds(30)).until { stock.content().items.size >= before + 6 }
    }
}
