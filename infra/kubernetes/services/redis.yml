# Redis is a cache: it stores nothing on disk, and runs continue while it is down.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app.kubernetes.io/name: redis}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: redis}
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: redis
          image: redis:8.8-alpine
          # Redis reads its settings from standard input, because others can see a password on a command line.
          # It accepts only the commands that Trainyard sends, as in a local cluster.
          command: [sh, -c]
          args:
            - |
              exec redis-server - <<END
              save ""
              maxmemory 512mb
              maxmemory-policy allkeys-lru
              user default on >$(cat /run/login/password) ~* -@all +hello +auth +ping +get +set +exists +unlink +expire +pexpire +rpush +lpop +blpop +info +config|get +client|setname
              END
          ports: [{name: redis, containerPort: 6379}]
          # The answer that a password is missing also shows that Redis works.
          readinessProbe:
            exec: {command: [redis-cli, ping]}
            timeoutSeconds: 3
          livenessProbe:
            exec: {command: [redis-cli, ping]}
            timeoutSeconds: 3
            failureThreshold: 6
          resources:
            requests: {cpu: 100m, memory: 768Mi}
            limits: {memory: 768Mi}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts: [{name: login, mountPath: /run/login, readOnly: true}]
      volumes:
        - name: login
          secret: {secretName: trainyard-login, defaultMode: 0440, items: [{key: password, path: password}]}
---
apiVersion: v1
kind: Service
metadata:
  name: redis
spec:
  selector: {app.kubernetes.io/name: redis}
  ports: [{name: redis, port: 6379}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: redis
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: redis}}
  policyTypes: [Ingress]
  ingress:
    - from: [podSelector: {matchLabels: {app.kubernetes.io/name: trainyard}}]
      ports: [{port: 6379}]
