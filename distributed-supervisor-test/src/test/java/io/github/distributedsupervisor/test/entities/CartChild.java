package io.github.distributedsupervisor.test.entities;

import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.SupervisedChild;

@Durable
@SupervisedChild(value = "cart", onDemand = true, reentrant = true, passivateAfter = "2m", expireAfter = "${life:30d}")
class CartChild extends VolatileCart {}
