package com.example.gateway;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Keeps one worker for each row of the table {@code site}, whoever has edited it. */
@Component
class Sites {

    private final DistributedSupervisor supervisor;
    private final JdbcTemplate jdbc;

    Sites(DistributedSupervisor supervisor, JdbcTemplate jdbc) {
        this.supervisor = supervisor;
        this.jdbc = jdbc;
    }

    @Scheduled(fixedDelay = 5_000)
    void followRows() {
        RowMapper<ChildSpec> spec = (row, number) -> ChildSpec.of(SiteChild.class)
                .name("site:" + row.getString("id"))
                .args(row.getInt("amperes"));
        supervisor.ensureAll("site:", () -> jdbc.query("select id, amperes from site", spec));
    }

    void save(String id, int amperes) {
        if (jdbc.update("update site set amperes = ? where id = ?", amperes, id) == 0) {
            jdbc.update("insert into site (id, amperes) values (?, ?)", id, amperes);
        }
        followRows();
    }

    void delete(String id) {
        jdbc.update("delete from site where id = ?", id);
        followRows();
    }
}
