tag: Node
routes:
  HEALTH:
    summary: Show the node's health
    description: >-
      Shows the status and latency of each service that the node needs. The response is 200 for UP
      and DEGRADED, and 503 with the same body for DOWN.

  METRICS:
    summary: Show the node's metrics
    description: Metrics in Prometheus' text format.
    response:
      fileType: text/plain

  DOCS:
    summary: This documentation
    description: Swagger UI; it works without internet access.
    response:
      fileType: text/html

  OPENAPI:
    summary: This document
    description: The OpenAPI 3.1 document in YAML.
    response:
      fileType: application/yaml

  STATUS:
    summary: Show this worker's status
    description: Shows the worker's slots, device, current run, and its progress and speed.
