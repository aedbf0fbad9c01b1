package io.github.distributedsupervisor.compatibility;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.test.ChildProbe;
import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CacheKeyGenerator;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheRemoveAll;
import javax.cache.annotation.CacheResult;
import javax.cache.annotation.CacheValue;
import org.junit.jupiter.api.Test;

/** The default key of JCache lacks the id of an entity too. */
class JCacheKeysIT {

    interface ById extends CacheKeyGenerator {}

    interface Prices {
        @CacheResult
        void ofInterface();
    }

    @SupervisedEntity("careless")
    static class Careless implements Child, Prices {
        @Override
        public void ofInterface() {}

        @CacheResult
        public void result() {}

        @CachePut
        public void put(@CacheValue String value) {}

        @CacheRemove
        public void remove() {}

        @CacheRemoveAll
        public void removeAll() {}

        @CacheResult(cacheKeyGenerator = ById.class)
        public void generated() {}
    }

    @SupervisedEntity("careful")
    @CacheDefaults(cacheKeyGenerator = ById.class)
    static class Careful implements Child {
        @CacheResult
        public void result() {}
    }

    @Test
    void eachAnnotationWithAKeyNeedsAGenerator() {
        assertThatThrownBy(() -> ChildProbe.of(Careless.class).start())
                .hasMessageContaining("[ofInterface, put, remove, result] of the entity");

        ChildProbe.of(Careful.class).start();
    }
}
