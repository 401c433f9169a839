# For more workers, change `replicas` and apply this folder again.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: worker
spec:
  replicas: 2
  serviceName: worker
  podManagementPolicy: Parallel
  selector: {matchLabels: {app.kubernetes.io/name: trainyard, app.kubernetes.io/component: worker}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: trainyard, app.kubernetes.io/component: worker}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 40
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: node
          image: trainyard/node
          args: [--role, worker]
          envFrom: [configMapRef: {name: settings}]
          env:
            - name: TRAINYARD_NODE_ID
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: TRAINYARD_HTTP_PORT, value: "8000"}
            - {name: TRAINYARD_HTTP_ALLOWED_HOSTS, value: $(TRAINYARD_NODE_ID).worker}
            - {name: TRAINYARD_HTTP_ADVERTISED_URL, value: "http://$(TRAINYARD_NODE_ID).worker:8000"}
            - name: TRAINYARD_CASSANDRA_PASSWORD
              valueFrom: {secretKeyRef: {name: trainyard-login, key: password}}
            - {name: TRAINYARD_REDIS_URI, value: "redis://default:$(TRAINYARD_CASSANDRA_PASSWORD)@redis:6379"}
          ports: [{name: http, containerPort: 8000}]
          readinessProbe:
            httpGet: {path: /openapi.yaml, port: http}
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /health, port: http}
            timeoutSeconds: 5
            failureThreshold: 60
          # A worker uses the cores of its host, up to the 16 that fit into its memory. A limit for the processor would lower that number.
          resources:
            requests: {cpu: "1", memory: 3Gi}
            limits: {memory: 3Gi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts: [{name: login, mountPath: /run/login, readOnly: true}]
      volumes:
        - name: login
          secret: {secretName: trainyard-login, defaultMode: 0440}
---
apiVersion: v1
kind: Service
metadata:
  name: worker
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: trainyard, app.kubernetes.io/component: worker}
  ports: [{name: http, port: 8000}]
