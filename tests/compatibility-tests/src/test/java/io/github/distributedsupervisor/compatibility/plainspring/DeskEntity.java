package io.github.distributedsupervisor.compatibility.plainspring;

import io.github.distributedsupervisor.SupervisedEntity;

@SupervisedEntity("desk-entity")
class DeskEntity extends DeskChild {}
