# Runs the sample in two pods, with a PostgreSQL that decides which of them run children.
# For your application, replace "ticker-wall" and the image, and remove the profile.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ticker-wall
spec:
  replicas: 2 # any number, also from an autoscaler
  strategy:
    rollingUpdate:
      maxUnavailable: 0 # an old pod stops only when a new one can take its children
      maxSurge: 1
  selector:
    matchLabels:
      app: ticker-wall
  template:
    metadata:
      labels:
        app: ticker-wall
    spec:
      automountServiceAccountToken: false # the pods find each other through the database
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints: # after the loss of all pods, workers wait for the outage tolerance
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: ticker-wall
      terminationGracePeriodSeconds: 60 # more than preStop (5 s), web requests (30 s) and drain-timeout (20 s) together
      volumes:
        - name: locks # outlives a crash of the container, so that the next one takes over within seconds
          emptyDir: {} # never a volume that other pods share
      containers:
        - name: ticker-wall
          image: registry.example.com/ticker-wall:1.0.0
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: locks
              mountPath: /var/lock/supervisor
          env:
            # Without MaxRAMPercentage, the heap gets only a quarter of the memory limit.
            - name: JAVA_TOOL_OPTIONS # ends the process when it is out of memory, so that Kubernetes starts it again
              value: -XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError
            - name: SPRING_PROFILES_ACTIVE # lets the sample use PostgreSQL
              value: database
            - name: DISTRIBUTEDSUPERVISOR_CLUSTER_LOCKDIRECTORY
              value: /var/lock/supervisor
            - name: DISTRIBUTEDSUPERVISOR_NODENAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          envFrom:
            - secretRef: # with SPRING_DATASOURCE_URL, SPRING_DATASOURCE_USERNAME and SPRING_DATASOURCE_PASSWORD
                name: ticker-wall-database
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
          readinessProbe: # fails while this pod has not joined active pods that it could join
            httpGet:
              path: /actuator/health/readiness
              port: http
          # Do not add the health of the supervisor or of the database to it. Kubernetes would restart healthy pods.
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
          lifecycle:
            preStop: # before SIGTERM, gives the service time to stop sending requests to this pod
              sleep:
                seconds: 5
---
apiVersion: v1
kind: Service
metadata:
  name: ticker-wall
spec:
  selector:
    app: ticker-wall
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ticker-wall
spec:
  maxUnavailable: 1 # Kubernetes stops one pod at a time, so its children can move to the others
  selector:
    matchLabels:
      app: ticker-wall
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ticker-wall
spec:
  podSelector:
    matchLabels:
      app: ticker-wall
  policyTypes:
    - Ingress
  ingress:
    - ports:
        - port: http
    - from: # only pods of the application need this port
        - podSelector:
            matchLabels:
              app: ticker-wall
      ports:
        - port: hazelcast
