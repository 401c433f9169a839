tag: People
routes:
  ME:
    summary: Show the caller
    description: Shows the name and the role of the token's owner. The cluster's access token is that of the admin `host`.

  MY_RIGHTS:
    summary: Show what the caller may do
    description: >-
      Names routes by their method and path. `denied` has those that the caller may not call, with the
      reasons. `ownOnly` has those that they may call only for things that they have submitted.

  PEOPLE:
    summary: List people
    description: Lists the invited people with their roles and tokens, without the secrets.
    query:
      - name: storage
        description: Whether to measure `usedBytes`.
        schema: {type: boolean, default: false}
    errors: [NOT_READY, CASSANDRA_UNAVAILABLE]

  PERSON_SET:
    summary: Add or change a person
    description: >-
      Sets the role and the storage limit of a person. A new person is a member with 10 GB unless the
      body says otherwise, and needs a token. `maxBytes` 0 removes the limit.
    request:
      bodyRequired: false
    errors: [CASSANDRA_UNAVAILABLE]

  PERSON_REMOVE:
    summary: Remove a person
    description: >-
      Revokes all tokens of the person, and ends their open streams. Their runs and datasets stay, and
      are theirs again if the name is invited again.
    response:
      status: 204
    errors: [PERSON_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  PERSON_TOKEN_CREATE:
    summary: Create a token of a person
    description: Creates a further token of the person. Only this answer has the `secret`.
    query:
      - name: computer
        description: The computer that lends its cores with this token. The gateway sets this.
        schema: {type: string}
    response:
      status: 201
    errors: [PERSON_NOT_FOUND, CASSANDRA_UNAVAILABLE]
