spring.application.name: rooms # nodes of one application and one user form a cluster, on this machine only
distributed-supervisor.defaults: v0.4 # the recommended behaviour
