tag: Scripts
routes:
  SCRIPT_BEGIN:
    summary: Begin the run of a script
    description: >-
      Creates the run of a user's own script. Without a `job`, it is RUNNING at once, and the caller
      reports for it. With one, it waits for a computer that runs scripts. `job.env` has
      variables for the script, whose values no answer shows.
    query:
      - name: run
        description: >-
          An ended run of the caller without a `job`, which gets a further attempt in place of a new
          run. Name the `attempt` of the answer in all reports.
        schema: {type: string}
    request:
      headers:
        {{> idempotency-key}}
    response:
      status: 202
    errors: [NOT_FOUND, RUN_NOT_FOUND, ILLEGAL_TRANSITION, BODY_TOO_LARGE, IDEMPOTENCY_CONFLICT, OUTCOME_UNKNOWN, KAFKA_UNAVAILABLE]

  SCRIPT_ARCHIVE_STORE:
    summary: Upload the folder or the data of a script
    description: >-
      Stores a zip file, whose `id` a `job` of the caller can name within an hour, and for as long
      as one of the caller's runs names it.
    request:
      files:
        application/octet-stream:
          schema: {type: string, format: binary}
    errors: [BODY_TOO_LARGE, INSUFFICIENT_STORAGE, CASSANDRA_UNAVAILABLE]

  SCRIPT_ARCHIVE:
    summary: Ask whether an archive must be uploaded
    description: Answers 404 unless the caller has uploaded a zip file with this SHA-256, and can still name it.
    errors: [NOT_FOUND, CASSANDRA_UNAVAILABLE]

  SCRIPT_BATCHES:
    summary: Report points and output
    description: >-
      Stores the batches in their order, and skips those that the run has. Send again whatever lies
      beyond the `sequence` of the answer. Send a report at least every 10 s, if need be without
      batches. A run accepts batches also after its end.
    query:
      - name: place
        description: For a script with ranks, the place of the sending worker in its attempt's `places`, from 0.
        schema: {type: integer, minimum: 0}
      - name: attempt
        description: The `attempt` that began with the resume. After a resume, all other senders get 409.
        schema: {type: integer, minimum: 1}
    errors: [ILLEGAL_TRANSITION, KAFKA_UNAVAILABLE, CASSANDRA_UNAVAILABLE, OUTCOME_UNKNOWN]

  SCRIPT_TRAINING:
    summary: Begin or name a training of a script
    description: >-
      Answers with the run of the training with this `number`, and creates that run if necessary.
      Training 1 is the run in the path. Further ones belong to the same person, and all then have
      the tag `group=ID` with the id of the first. The `name` replaces only a generated one. The
      `tags` are added to those with which the command was started.
    query:
      - name: attempt
        description: The `attempt` that began with the resume. After a resume, all other senders get 409.
        schema: {type: integer, minimum: 1}
    errors: [ILLEGAL_TRANSITION, IDEMPOTENCY_CONFLICT, INSUFFICIENT_STORAGE, OUTCOME_UNKNOWN, KAFKA_UNAVAILABLE]

  SCRIPT_END:
    summary: End the run of a script
    description: Send it after the last batch. A run that has ended keeps its state.
    query:
      - name: place
        description: For a script with ranks, the place of the sending worker in its attempt's `places`, from 0.
        schema: {type: integer, minimum: 0}
      - name: attempt
        description: The `attempt` that began with the resume. After a resume, all other senders get 409.
        schema: {type: integer, minimum: 1}
    errors: [ILLEGAL_TRANSITION, OUTCOME_UNKNOWN]

  SCRIPT_RANKS:
    summary: Start or end the ranks of a worker
    description: >-
      Only workers call this. One that is ready repeats the request until the answer has a
      `ticket`, which it gets once all workers of the script are ready.
    query:
      - name: place
        description: For a script with ranks, the place of the sending worker in its attempt's `places`, from 0.
        schema: {type: integer, minimum: 0}
      - name: attempt
        description: The `attempt` that began with the resume. After a resume, all other senders get 409.
        schema: {type: integer, minimum: 1}
    errors: [ILLEGAL_TRANSITION]

  HUB:
    summary: Connect a rank with the others
    description: >-
      Only the ranks of a script call this, with their ticket in the header `X-Ticket` and with
      `Upgrade: trainyard-ranks`. The connection then carries their tensors.
    query:
      - name: rank
        description: One of the ranks of the worker that has got the ticket.
        schema: {type: integer, minimum: 0}
      - name: process
        description: A name for the process, which stays the same when it connects again. `ended` says that the rank has ended.
        schema: {type: string}
      - name: received
        description: How many answers that process has got.
        schema: {type: integer, minimum: 0}
      - name: timeout
        description: For how many seconds the script lets a rank wait for the others.
        schema: {type: integer, minimum: 0}
    response:
      status: 101
    errors: [FORBIDDEN]

  RUN_MEDIA:
    summary: List the pictures, texts and histograms of a script
    description: Lists each name with its kind and its steps, without the content.
    errors: [ILLEGAL_TRANSITION, KAFKA_UNAVAILABLE, CASSANDRA_UNAVAILABLE]

  RUN_MEDIA_STEP:
    summary: Read the pictures, texts or histograms of one step
    description: >-
      Answers with all that the script has logged under this name at this step, which may be
      nothing. The `data` of a picture is a PNG, JPEG or GIF file in base64.
    query:
      - name: name
        description: A name from the run's list of media. Required.
        schema: {type: string}
      - name: step
        description: One of the steps of that name. Required.
        schema: {type: integer, minimum: 0}
    errors: [ILLEGAL_TRANSITION, KAFKA_UNAVAILABLE, CASSANDRA_UNAVAILABLE]

  SCRIPT_FILE:
    summary: Download a file of a script
    description: Downloads one of the files that the run lists in `script.files`.
    query:
      - name: name
        description: The name of the file. Required.
        schema: {type: string}
      - name: attempt
        description: One of `script.resumed.earlier`, for the file as that attempt has left it.
        schema: {type: integer, minimum: 1}
    response:
      fileType: application/octet-stream
    errors: [ILLEGAL_TRANSITION, CASSANDRA_UNAVAILABLE]

  SCRIPT_FILE_STORE:
    summary: Keep a file with the run of a script
    description: Stores the body as a file of the run, in place of any file with the same name.
    query:
      - name: place
        description: For a script with ranks, the place of the sending worker in its attempt's `places`, from 0.
        schema: {type: integer, minimum: 0}
      - name: name
        description: A relative path with slashes. Required.
        schema: {type: string}
      - name: modifiedAt
        description: When it was written, in milliseconds since 1970. A resume restores this time.
        schema: {type: integer, minimum: 0}
      - name: attempt
        description: The `attempt` that began with the resume. After a resume, all other senders get 409.
        schema: {type: integer, minimum: 1}
    request:
      files:
        application/octet-stream:
          schema: {type: string, format: binary}
    errors: [ILLEGAL_TRANSITION, BODY_TOO_LARGE, INSUFFICIENT_STORAGE, CASSANDRA_UNAVAILABLE, OUTCOME_UNKNOWN]

  SCRIPT_FILE_REMOVE:
    summary: Remove a file from the run of a script
    description: Removes one of the files in `script.files`. It succeeds also if the run has none of this name.
    query:
      - name: place
        description: For a script with ranks, the place of the sending worker in its attempt's `places`, from 0.
        schema: {type: integer, minimum: 0}
      - name: name
        description: The name of the file. Required.
        schema: {type: string}
      - name: attempt
        description: The `attempt` that began with the resume. After a resume, all other senders get 409.
        schema: {type: integer, minimum: 1}
    response:
      status: 204
    errors: [ILLEGAL_TRANSITION, OUTCOME_UNKNOWN]
