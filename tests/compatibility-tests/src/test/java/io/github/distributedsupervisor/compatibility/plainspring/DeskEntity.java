package io.github.distributedsupervisor.compatibility.plainspring;

import io.github.distributedsupervisor.SupervisedEntity;

/** Like the bean, it runs for the tenant of each caller, or for none. */
@SupervisedEntity(value = "desk-entity", sharedByTenants = true)
class DeskEntity extends DeskChild {}
