package io.github.distributedsupervisor.compatibility.plainspring;

import jakarta.persistence.EntityManagerFactory;
import javax.sql.DataSource;
import org.apache.ibatis.annotations.CacheNamespace;
import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.session.SqlSessionFactory;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.mybatis.spring.SqlSessionFactoryBean;
import org.mybatis.spring.SqlSessionTemplate;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** Has two transaction managers, and no primary one. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
@EnableTransactionManagement(order = 100, proxyTargetClass = true)
class OfficeApplication {

    @CacheNamespace
    interface Notes {
        @Insert("insert into note values (#{subject}, 'MyBatis')")
        void add(String subject);

        @Select("select count(*) from note where subject = #{subject}")
        int count(String subject);
    }

    public static class TenantResolver implements CurrentTenantIdentifierResolver<String> {
        @Override
        public String resolveCurrentTenantIdentifier() {
            return Tenant.current();
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }
    }

    @Bean(Office.JPA)
    JpaTransactionManager jpa(EntityManagerFactory factory, Callbacks callbacks) {
        JpaTransactionManager manager = new JpaTransactionManager(factory);
        manager.addListener(callbacks);
        return manager;
    }

    @Bean(Office.JDBC)
    JdbcTransactionManager jdbc(DataSource dataSource, Callbacks callbacks) {
        JdbcTransactionManager manager = new JdbcTransactionManager(dataSource);
        manager.addListener(callbacks);
        return manager;
    }

    @Bean
    DSLContext jooq(DataSource dataSource) {
        return DSL.using(new TransactionAwareDataSourceProxy(dataSource), SQLDialect.DEFAULT);
    }

    @Bean
    SqlSessionFactory myBatis(DataSource dataSource) throws Exception {
        SqlSessionFactoryBean factory = new SqlSessionFactoryBean();
        factory.setDataSource(dataSource);
        factory.getObject().getConfiguration().addMapper(Notes.class);
        return factory.getObject();
    }

    @Bean
    Notes notes(SqlSessionFactory factory) {
        return new SqlSessionTemplate(factory).getMapper(Notes.class);
    }

    @Bean
    Tenant tenant() {
        return new Tenant();
    }
}
