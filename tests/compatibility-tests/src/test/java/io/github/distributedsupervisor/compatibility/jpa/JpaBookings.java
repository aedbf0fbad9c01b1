package io.github.distributedsupervisor.compatibility.jpa;

import java.util.UUID;
import org.springframework.data.repository.Repository;

interface JpaBookings extends Bookings, Repository<Booking, UUID> {}
