package com.example.accounts;

import java.util.List;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.repository.CrudRepository;

/** The table of the bookings. Only the accounts write it, and anybody may read it. */
interface Bookings extends CrudRepository<Booking, Long> {

    record Balance(String id, long balance) {}

    @NativeQuery("""
            select account, cast(sum(amount) as bigint) as balance from booking
            group by account order by balance desc, account limit 100""")
    List<Balance> highestBalances();
}
