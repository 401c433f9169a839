tag: Training
routes:
  SEND_TASK:
    summary: Train a model
    # In double quotes, because the overview has escaped line breaks.
    description:
      "Submits a training run. `task_type` is the model type, in upper or lower case:
      {{modelTypeOverview}} With `auto`, the master chooses the model type, the encoder and the
      settings that the body leaves out; the run's `choice` says why. The body and all of its fields
      are optional. The response arrives when Kafka has acknowledged the run; if Kafka has no
      quorum, the response is 503 within 10 s. A run that uses MNIST waits until the master has
      stored it if necessary. Repeating the request with the same `Idempotency-Key` returns the same
      run."
    request:
      headers:
        {{> idempotency-key}}
      bodyRequired: false
    response:
      status: 202
    errors:
      - UNKNOWN_MODEL_TYPE
      - INVALID_HYPERPARAMETER
      - DATASET_NOT_FOUND
      - IDEMPOTENCY_CONFLICT
      - UNSUPPORTED_SHAPE
      - KAFKA_UNAVAILABLE
      - OUTCOME_UNKNOWN
      - UPGRADE_NEEDED
      - NOT_READY

  TASK_CHECK:
    summary: Check the settings of a run
    description: >-
      Takes the model type and the body of `POST /send_task/{task_type}`, and submits nothing. If the
      network or its settings do not fit the dataset, the error is the one that a submission gets.
    request:
      bodyRequired: false
    response:
      status: 204
    errors: [UNKNOWN_MODEL_TYPE, INVALID_HYPERPARAMETER, DATASET_NOT_FOUND, UNSUPPORTED_SHAPE]

  NETWORK_PREVIEW:
    summary: Preview the network of a run
    description: >-
      Takes the model type and the body of `POST /send_task/{task_type}`, and submits nothing. The
      response has each layer with its output shape and its parameters, and the expected time of the
      run. If the layers cannot be read, or the settings do not fit the dataset, the status is still
      200, and `problem` is the error that a submission gets.
    request:
      bodyRequired: false
    response:
      status: 200
    errors: [UNKNOWN_MODEL_TYPE, DATASET_NOT_FOUND]

  LOG_STREAM:
    summary: Follow events
    description: >-
      Streams server-sent events: log lines as unnamed events; metrics, states and results as named
      events. `Last-Event-ID` resumes the stream after that event. An event `gap` says that events
      are missing: with `missed`, the client read too slowly and this number of events was dropped;
      with `reason`, `topic`, `partition`, `from` and `to`, the node no longer has the records
      between these offsets; with `reason` alone, the client read nothing for too long and can
      resume. An event `reset` says that the stream starts again, because the last event id belongs
      to another run or cluster. An event `end` gives the reason why the stream ends; a client that
      sends its id gets 204 without a body. A comment line arrives every 15 s.
    query:
      - name: run
        description: >-
          The id or name of a run; without it, the stream contains all events of the cluster from
          now on.
        schema: {type: string}
      - name: lastEventId
        description: Same as the header `Last-Event-ID`, for clients that cannot set headers.
        schema: {type: string}
    response:
      fileType: text/event-stream
      others:
        "204":
          description: The client has received the event `end`.
    errors: [INVALID_EVENT_ID, RUN_NOT_FOUND, TOO_MANY_STREAMS, KAFKA_UNAVAILABLE, NOT_READY]
