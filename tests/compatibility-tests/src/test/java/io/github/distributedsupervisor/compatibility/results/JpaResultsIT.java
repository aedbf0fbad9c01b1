package io.github.distributedsupervisor.compatibility.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityNotFoundException;
import jakarta.persistence.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.annotation.Transactional;

/** A call of an entity that fails on something of JPA saves neither its state nor its rows. */
@DirtiesContext
@AutoConfigureTestSupervisor
@SpringBootTest(classes = JpaResultsIT.Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class JpaResultsIT {

    @EnableAutoConfiguration
    @EnableJpaRepositories(considerNestedRepositories = true)
    static class Application {}

    @Entity(name = "title")
    static class Title {
        @Id
        String id = UUID.randomUUID().toString();

        int loans;

        @ElementCollection
        List<String> tags = new ArrayList<>();
    }

    interface Titles extends JpaRepository<Title, String> {}

    /** Each method but {@link #loans} adds a loan to the state and to the row. */
    interface Lending {
        int lend();

        Page<String> page();

        List<String> tags();

        void readOnly();

        void missing();

        int loans();
    }

    @SupervisedEntity("lending")
    @Transactional
    static class LendingEntity extends EntityChild<Integer> implements Lending {
        private final Titles titles;

        LendingEntity(Titles titles) {
            super(0);
            this.titles = titles;
        }

        private Title lent() {
            setState(state() + 1);
            Title title = titles.findById(id()).orElseThrow();
            title.loans++;
            return title;
        }

        @Override
        public int lend() {
            return lent().loans;
        }

        @Override
        public Page<String> page() {
            lent();
            return titles.findAll(Pageable.ofSize(5)).map(title -> title.id);
        }

        @Override
        public List<String> tags() {
            return lent().tags;
        }

        @Override
        @Transactional(readOnly = true)
        public void readOnly() {
            lent();
        }

        @Override
        public void missing() {
            lent();
            Hibernate.initialize(titles.getReferenceById("missing"));
        }

        @Override
        @Transactional(readOnly = true)
        public int loans() {
            return state();
        }
    }

    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of((Consumer<Lending>) Lending::page, InvalidMessageException.class, "PageImpl"),
                Arguments.of((Consumer<Lending>) Lending::tags, InvalidMessageException.class, "rolled back"),
                Arguments.of((Consumer<Lending>) Lending::readOnly, IllegalStateException.class, "without readOnly"),
                Arguments.of((Consumer<Lending>) Lending::missing, EntityNotFoundException.class, "missing"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aFailedCallLeavesNothing(
            Consumer<Lending> call,
            Class<?> exception,
            String cause,
            @Autowired DistributedSupervisor supervisor,
            @Autowired Titles titles) {
        Lending lending = supervisor.entity(Lending.class, titles.save(new Title()).id);

        assertThatThrownBy(() -> call.accept(lending)).isInstanceOf(exception).hasMessageContaining(cause);

        assertThat(lending.lend()).isOne();
        assertThat(lending.loans()).isOne();
    }
}
