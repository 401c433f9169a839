# The frame of the document. OpenApiDocument fills in the role, the version, paths and schemas.
openapi: "3.1.0"
info:
  title: Trainyard
  version: ""
  license:
    name: Apache License 2.0
    identifier: Apache-2.0
  description: >-
    Distributed training of deep-learning models that can be watched and steered while they train.
    Errors are RFC 9457 problems with a stable `code`. Add `?pretty` to any route that answers with
    JSON to get indented JSON. HEAD works on each route with GET.
servers:
  # Relative, so that it is right at any port, and below any path of a proxy.
  - url: "."
    description: This node
paths: {}
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: >-
        The access token; `trainyard token` prints it. The routes that predict also accept a token
        of `trainyard token create`.
