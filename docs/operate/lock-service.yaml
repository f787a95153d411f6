# Three servers of the lock service. docs/operate/kubernetes.md explains the settings.
apiVersion: v1
kind: Service
metadata:
  name: locks
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: locks}
  ports:
    - {name: raft, port: 7100}
    - {name: metrics, port: 8081}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: locks
data:
  locks.properties: |
    cluster = locks
    dataDirectory = /data
    transport.listen = 0.0.0.0:7100
    transport.tls = /tls
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: locks
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: locks}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: locks
spec:
  serviceName: locks
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: locks}
  template:
    metadata:
      labels: {app: locks}
    spec:
      terminationGracePeriodSeconds: 30
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: locks}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: locks
          image: registry.example.com/quorate:1
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            readOnlyRootFilesystem: true
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          command:
            - java
            - -XX:+ExitOnOutOfMemoryError
            - -XX:MaxRAMPercentage=50
            - -XX:+UseCompactObjectHeaders
            - -XX:AOTCache=/app/quorate.aot
            - -jar
            - /app/quorate.jar
          args:
            - server
            - /etc/quorate/locks.properties
            - --set=id=$(POD)
            - --set=seeds=locks-0=locks-0.locks.$(NAMESPACE).svc.cluster.local:7100,locks-1=locks-1.locks.$(NAMESPACE).svc.cluster.local:7100,locks-2=locks-2.locks.$(NAMESPACE).svc.cluster.local:7100
            - --http=0.0.0.0:8081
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
            - {name: settings, mountPath: /etc/quorate}
      volumes:
        - name: settings
          configMap: {name: locks}
        - name: tmp
          emptyDir: {}
        - name: tls
          csi:
            driver: csi.cert-manager.io
            readOnly: true
            volumeAttributes:
              csi.cert-manager.io/issuer-name: locks
              csi.cert-manager.io/dns-names: ${POD_NAME}.locks
              csi.cert-manager.io/key-usages: server auth,client auth
              csi.cert-manager.io/fs-group: "10001"
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
