tag: Tokens
routes:
  TOKENS:
    summary: List the predict tokens
    description: Lists the tokens that are not revoked, without their secrets.
    errors: [CASSANDRA_UNAVAILABLE]

  TOKEN_CREATE:
    summary: Create a predict token
    description: >-
      Creates a token that allows only `predict`, `predictions` and `inputs` of models. With
      `label`, `{model}` must be this model label. Only this answer has the `secret`.
    response:
      status: 201
    errors: [NAME_TAKEN, CASSANDRA_UNAVAILABLE]

  TOKEN_REVOKE:
    summary: Revoke a predict token
    description: Revokes the predict token with this id or name, or a person's token with this id, for good.
    response:
      status: 204
    errors: [TOKEN_NOT_FOUND, CASSANDRA_UNAVAILABLE]
