package io.github.distributedsupervisor.kotlin.jobs

import io.github.distributedsupervisor.boot.once.OncePerCluster
import java.io.IOException
import java.util.UUID
import java.util.concurrent.CopyOnWriteArrayList
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.delay
import kotlinx.coroutines.withContext
import org.aopalliance.intercept.MethodInterceptor
import org.assertj.core.api.Assertions.assertThat
import org.awaitility.Awaitility.await
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource
import org.springframework.aop.framework.ProxyFactory
import org.springframework.boot.SpringApplication
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer
import org.springframework.context.annotation.Bean
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.Scheduled

private val seen = CopyOnWriteArrayList<String>()

/** A suspending job runs as in plain Spring. */
class SuspendingJobIT {

    @BeforeEach
    fun forget() = seen.clear()

    private fun start(beans: Class<*>, vararg arguments: String) =
        SpringApplication(Base::class.java, beans).run(
            "--distributed-supervisor.cluster.name=${UUID.randomUUID()}",
            "--distributed-supervisor.cluster.port=22700",
            *arguments,
        )

    @EnableAutoConfiguration
    @EnableScheduling
    class Base {
        @Bean
        fun handler() = ThreadPoolTaskSchedulerCustomizer { scheduler ->
            scheduler.setErrorHandler { seen.add("handled ${it.message}") }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = [false, true])
    fun runsThroughTheProxyOfItsBean(supervised: Boolean) {
        start(Proxied::class.java, "--distributed-supervisor.enabled=$supervised").use {
            await().untilAsserted {
                assertThat(seen.toList()).startsWith("advice", "begin", "end", "advice", "begin", "end")
            }
        }
    }

    open class Job {
        @Scheduled(fixedDelay = 20)
        @OncePerCluster
        open suspend fun run() {
            seen.add("begin")
            delay(50)
            seen.add("end")
        }
    }

    class Proxied {
        @Bean
        fun job(): Job {
            val proxies = ProxyFactory(Job())
            proxies.addAdvice(MethodInterceptor { call ->
                if (call.method.name == "run") seen.add("advice")
                call.proceed()
            })
            return proxies.proxy as Job
        }
    }

    @Test
    fun exceptionAfterASuspensionIsHandled() {
        start(Failing::class.java).use {
            await().untilAsserted { assertThat(seen.toList()).startsWith("handled no paper", "handled no paper") }
        }
    }

    class Failing {
        @Scheduled(fixedDelay = 20)
        @OncePerCluster("failing")
        suspend fun run() {
            delay(10)
            throw IOException("no paper")
        }
    }

    @Test
    fun nodeThatLeavesCancelsTheJobAndWaitsForItsEnd() {
        start(Endless::class.java, "--distributed-supervisor.drain-timeout=2s").use {
            await().until { "begin" in seen }
        }

        assertThat(seen).containsExactly("begin", "cancelled")
    }

    class Endless {
        @Scheduled(fixedDelay = 20)
        @OncePerCluster("endless")
        suspend fun run(): Unit = withContext(Dispatchers.IO) {
            try {
                seen.add("begin")
                awaitCancellation()
            } finally {
                Thread.sleep(500)
                seen.add("cancelled")
            }
        }
    }
}
