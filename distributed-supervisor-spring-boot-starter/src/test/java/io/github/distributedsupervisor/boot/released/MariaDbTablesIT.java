package io.github.distributedsupervisor.boot.released;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@EnabledIfSystemProperty(named = "mariadb.url", matches = ".+")
class MariaDbTablesIT extends TablesTest {

    @Override
    ScratchDatabase newDatabase() {
        return ScratchDatabase.mariadb();
    }

    @Override
    ScratchDatabase asGuest() {
        String guest = ScratchDatabase.newName();
        String schema = database.sql().queryForObject("SELECT DATABASE()", String.class);
        database.sql().execute("CREATE USER " + guest + " IDENTIFIED BY 'guest'");
        database.sql().execute("GRANT SELECT, INSERT, UPDATE, DELETE ON " + schema + ".* TO " + guest);
        return new ScratchDatabase(database.platform(), database.url(), guest, "guest");
    }
}
