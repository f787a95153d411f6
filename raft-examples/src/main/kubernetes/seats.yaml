# Three servers of the service for seat reservations. docs/operate/kubernetes.md explains the settings.
apiVersion: v1
kind: Service
metadata:
  name: seats
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: seats}
  ports:
    - {name: raft, port: 7100}
---
apiVersion: v1
kind: Service
metadata:
  name: seats-http
spec:
  selector: {app: seats}
  ports:
    - {name: http, port: 8080}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: seats
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: seats}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: seats
spec:
  serviceName: seats
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: seats}
  template:
    metadata:
      labels: {app: seats}
    spec:
      terminationGracePeriodSeconds: 30
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: seats}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: seats
          image: registry.example.com/seats:1
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            readOnlyRootFilesystem: true
          resources:
            requests: {memory: 1Gi}
            limits: {memory: 1Gi}
          command:
            - java
            - -XX:+ExitOnOutOfMemoryError
            - -XX:MaxRAMPercentage=50
            - -XX:+UseCompactObjectHeaders
            - -XX:AOTCache=/app/seats.aot
            - -cp
            - /app/*
            - io.quorate.examples.seats.SeatServer
          args:
            - --id=$(POD)
            - --seeds=seats-0=seats-0.seats.$(NAMESPACE).svc.cluster.local:7100,seats-1=seats-1.seats.$(NAMESPACE).svc.cluster.local:7100,seats-2=seats-2.seats.$(NAMESPACE).svc.cluster.local:7100
            - --listen=0.0.0.0:7100
            - --http=8080
            - --health=8081
            - --data=/data
            - --tls=/tls
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
          startupProbe:
            httpGet: {path: /live, port: 8081}
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /live, port: 8081}
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /ready, port: 8081}
            timeoutSeconds: 5
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tls, mountPath: /tls}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: tls
          csi:
            driver: csi.cert-manager.io
            readOnly: true
            volumeAttributes:
              csi.cert-manager.io/issuer-name: seats
              csi.cert-manager.io/dns-names: ${POD_NAME}.seats
              csi.cert-manager.io/key-usages: server auth,client auth
              csi.cert-manager.io/fs-group: "10001"
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
