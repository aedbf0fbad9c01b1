package io.github.distributedsupervisor.compatibility.cache;

import java.util.Objects;
import javax.cache.Caching;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;

/** Prints which cache it has got, and ends. */
@SpringBootApplication
@EnableCaching
public class CacheApplication {

    public static void main(String[] arguments) {
        try (ConfigurableApplicationContext context = SpringApplication.run(CacheApplication.class, arguments)) {
            Cache cache =
                    Objects.requireNonNull(context.getBean(CacheManager.class).getCache("rates"));
            cache.put("EUR", "1.08");
            String found = cache.getNativeCache().getClass().getName();
            if (context.getEnvironment().containsProperty("ask-jcache")) {
                found += " " + Caching.getCachingProvider().getClass().getName(); // as Hibernate does
            }
            System.out.println("cache: " + found + "; supervisor: " + context.containsBean("distributedSupervisor"));
        }
    }
}
