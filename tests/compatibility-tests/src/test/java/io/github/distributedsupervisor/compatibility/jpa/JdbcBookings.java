package io.github.distributedsupervisor.compatibility.jpa;

import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.stereotype.Component;

@Component
class JdbcBookings implements Bookings {

    private static final String SELECT =
            "select account, request, number, amount, balance from booking where account = ? and ";
    private static final RowMapper<Booking> ROW = (row, number) ->
            new Booking(row.getString(1), row.getString(2), row.getLong(3), row.getLong(4), row.getLong(5));

    private final JdbcTemplate jdbc;

    JdbcBookings(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Optional<Booking> findByAccountAndRequest(String account, String request) {
        return jdbc.query(SELECT + "request = ?", ROW, account, request).stream()
                .findFirst();
    }

    @Override
    public List<Booking> findByAccountAndNumberGreaterThanOrderByNumber(String account, long number) {
        return jdbc.query(SELECT + "number > ? order by number", ROW, account, number);
    }

    @Override
    public Booking save(Booking row) {
        jdbc.update(
                "insert into booking (id, version, account, request, number, amount, balance) values (?, 0, ?, ?, ?, ?, ?)",
                row.id,
                row.account,
                row.request,
                row.number,
                row.amount,
                row.balance);
        return row;
    }
}
