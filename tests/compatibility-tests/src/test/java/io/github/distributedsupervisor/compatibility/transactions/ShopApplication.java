package io.github.distributedsupervisor.compatibility.transactions;

import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.transaction.PlatformTransactionManager;

@EnableScheduling
@SpringBootApplication
class ShopApplication {

    @Bean(defaultCandidate = false)
    @ConditionalOnProperty("shop.store-url")
    DataSource supervisorStoreDataSource(@Value("${shop.store-url}") String url) {
        return DataSourceBuilder.create().url(url).username("postgres").build();
    }

    @Bean
    @ConditionalOnProperty("shop.transactions-url")
    PlatformTransactionManager transactionManager(@Value("${shop.transactions-url}") String url) {
        return new JdbcTransactionManager(new DriverManagerDataSource(url, "postgres", ""));
    }
}
