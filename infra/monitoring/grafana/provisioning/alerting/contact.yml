# Environment variables of the Grafana container set where alerts go, see docs/operate/compose.md.
apiVersion: 1
contactPoints:
  - orgId: 1
    name: trainyard
    receivers:
      - uid: trainyard-webhook
        type: webhook
        settings:
          url: ${TRAINYARD_ALERT_WEBHOOK}
          httpMethod: POST
      - uid: trainyard-email
        type: email
        settings:
          addresses: ${TRAINYARD_ALERT_EMAIL}
          singleEmail: true
policies:
  - orgId: 1
    receiver: trainyard
    group_by: [alertname, node]
    group_wait: 30s
    group_interval: 5m
    repeat_interval: 4h
