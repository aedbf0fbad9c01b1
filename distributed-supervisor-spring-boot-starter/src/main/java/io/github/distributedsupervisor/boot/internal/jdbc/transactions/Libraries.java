package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import org.springframework.util.ClassUtils;

/** Which of the optional SQL libraries the application has. */
final class Libraries {

    static final boolean TRANSACTIONS = has("org.springframework.transaction.TransactionManager");
    static final boolean HIBERNATE =
            has("org.hibernate.Session") && has("org.springframework.orm.jpa.EntityManagerHolder");
    static final boolean JOOQ = has("org.jooq.DSLContext");
    static final boolean MYBATIS = has("org.apache.ibatis.session.SqlSessionFactory");

    private Libraries() {}

    private static boolean has(String name) {
        return ClassUtils.isPresent(name, Libraries.class.getClassLoader());
    }
}
