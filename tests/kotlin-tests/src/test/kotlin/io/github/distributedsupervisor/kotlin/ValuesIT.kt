package io.github.distributedsupervisor.kotlin

import io.github.distributedsupervisor.internal.codec.DefaultCodec
import java.util.UUID
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test

/** Objects and default arguments of Kotlin. */
class ValuesIT {

    sealed class Phase(val label: String, val next: List<String>? = null) {
        companion object Unknown : Phase("unknown")
    }

    object Paid : Phase("paid")

    data object Open : Phase("open", listOf("paid"))

    object Timeout : Exception("timeout")

    open class Counting(var count: Int)

    object Counter : Counting(0)

    @JvmInline
    value class Id(val text: String)

    data class Customer1(val name: String, val country: String, val note: String?)

    data class Customer2(
        val name: String,
        val currency: String = "USD",
        val country: String,
        val note: String? = "none",
        val limit: Int = if (country == "DE") 50 else 5,
    ) {
        val id: UUID = UUID.randomUUID()
    }

    data class Customer3(
        val name: String = "",
        val country: String = "US",
        val note: String? = null,
        val limit: Int = if (country == "DE") 50 else 5,
    )

    data class Customer4(val name: Id, val country: String, val note: String?, val limit: Int = 50)

    @JvmRecord
    data class Customer5(val name: String, val country: String, val note: String?, val limit: Int = 50)

    data class Customer6(val name: String, val country: String, val note: String?, val tags: List<String>)

    private val codec =
        DefaultCodec(javaClass.classLoader, setOf(javaClass.packageName, "kotlin"))

    /** Reads a value as if another version had written it. Both texts have the same length. */
    private fun readWith(value: Any, old: String, new: String): Any? =
        codec.decode(String(codec.encode(value), Charsets.ISO_8859_1).replace(old, new).toByteArray(Charsets.ISO_8859_1))

    private fun customer(version: Int) = readWith(Customer1("Ada", "DE", null), "Customer1", "Customer$version")

    @Test
    fun objectStaysTheSameObject() {
        for (value in listOf(Paid, Open, Phase.Unknown, Timeout, Counter)) {
            assertThat(codec.decode(codec.encode(value))).isSameAs(value)
        }
        assertThat(readWith(Paid, "paid", "done")).isSameAs(Paid)
    }

    @Test
    fun objectWithOtherDataOnThisNodeIsRefused() {
        val bytes = codec.encode(Counter)
        Counter.count++

        assertThatThrownBy { codec.decode(bytes) }.hasMessageContaining("second object")
    }

    @Test
    fun newPropertiesGetTheirDefaults() {
        assertThat(customer(2)).isEqualTo(Customer2("Ada", "USD", "DE", null, 50))
        assertThat((customer(2) as Customer2).id).isNotEqualTo((customer(2) as Customer2).id)
        assertThat(customer(3)).isEqualTo(Customer3("Ada", "DE", null, 50))
        assertThat(customer(4)).isEqualTo(Customer4(Id("Ada"), "DE", null, 50))
        assertThat(customer(5)).isEqualTo(Customer5("Ada", "DE", null, 50))
    }

    @Test
    fun newPropertyThatCannotBeNullNeedsADefault() {
        assertThatThrownBy { customer(6) }.hasMessageContaining("'tags'")
    }

    @Test
    fun valuesThatReplaceThemselvesAreAccepted() {
        for (value in listOf(buildList { add(1) }, buildSet { add(1) }, buildMap { put(1, 2) }, lazy { 1 }, Regex("a+"))) {
            assertThat(codec.decode(codec.encode(value))).hasToString(value.toString())
        }
    }
}
