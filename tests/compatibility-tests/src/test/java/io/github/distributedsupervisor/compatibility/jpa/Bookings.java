package io.github.distributedsupervisor.compatibility.jpa;

import java.util.List;
import java.util.Optional;

interface Bookings {

    Optional<Booking> findByAccountAndRequest(String account, String request);

    List<Booking> findByAccountAndNumberGreaterThanOrderByNumber(String account, long number);

    Booking save(Booking booking);
}
