# Runs an application with workers and jobs, but no database, in three pods. Replace "rooms" and the image.
apiVersion: v1
kind: Service
metadata:
  name: rooms-members
spec:
  clusterIP: None # a headless service: its name has the addresses of all pods, so the pods find each other
  publishNotReadyAddresses: true # the pods must find each other before they are ready
  selector:
    app: rooms
  ports:
    - name: hazelcast
      port: 5701
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rooms
spec:
  maxUnavailable: 1 # Kubernetes stops one pod at a time, so its children can move to the others
  selector:
    matchLabels:
      app: rooms
---
apiVersion: apps/v1
kind: StatefulSet # replaces a pod only when the old one has certainly ended, so that no child runs twice
metadata:
  name: rooms
spec:
  serviceName: rooms-members
  replicas: 3
  podManagementPolicy: Parallel # starts and stops all pods at once; an update still replaces one after the other
  selector:
    matchLabels:
      app: rooms
  template:
    metadata:
      labels:
        app: rooms
    spec:
      automountServiceAccountToken: false # the pods find each other by DNS and do not need the Kubernetes API
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints: # one pod on each machine, so that a lost machine takes only one of them
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor # do not count machines that take no pods
          labelSelector:
            matchLabels:
              app: rooms
      terminationGracePeriodSeconds: 60 # more than preStop (5 s), web requests (30 s) and drain-timeout (20 s) together
      containers:
        - name: rooms
          image: registry.example.com/rooms:1.0.0
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          env:
            # Without MaxRAMPercentage, the heap gets only a quarter of the memory limit.
            - name: JAVA_TOOL_OPTIONS # ends the process when it is out of memory, so that Kubernetes starts it again
              value: -XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError
            - name: DISTRIBUTEDSUPERVISOR_CLUSTER_KUBERNETES_SERVICEDNS
              value: rooms-members.default.svc.cluster.local
            - name: DISTRIBUTEDSUPERVISOR_CLUSTER_SSL_ENABLED # only if your cluster enforces the network policy below; otherwise name an SSL bundle
              value: "false"
            - name: DISTRIBUTEDSUPERVISOR_MINNODES # more than half of the replicas
              value: "2"
            - name: DISTRIBUTEDSUPERVISOR_DRAINTIMEOUT
              value: 20s
          resources: # adapt them to your application
            requests:
              cpu: 500m
              memory: 768Mi
            limits:
              memory: 768Mi
          ports:
            - name: http
              containerPort: 8080
            - name: hazelcast
              containerPort: 5701
          startupProbe: # gives the application two minutes to start, before the liveness probe begins
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 2
            failureThreshold: 60
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: http
          # Do not add the health of the supervisor to the liveness probe. Kubernetes would restart healthy pods.
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
          lifecycle:
            preStop: # before SIGTERM, gives the service time to stop sending requests to this pod
              sleep:
                seconds: 5
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rooms-members
spec:
  podSelector:
    matchLabels:
      app: rooms
  policyTypes:
    - Ingress
  ingress:
    - ports:
        - port: http
    - from: # without TLS anybody could join, so only pods of the application may connect
        - podSelector:
            matchLabels:
              app: rooms
      ports:
        - port: hazelcast
