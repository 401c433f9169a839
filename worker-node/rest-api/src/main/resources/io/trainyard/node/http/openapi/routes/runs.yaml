tag: Runs
routes:
  RUNS:
    summary: List runs
    description: >-
      Lists runs. By default, the newest are first and archived runs are left out. `total` is the
      number of matching runs. With `Accept: text/csv`, the answer is CSV, and the header
      `X-Total-Count` has this number.
    query:
      {{> submitted-by}}
      - name: state
        description: Only runs in this state; if it is repeated, in any of the states.
        schema: {type: array, items: {$ref: "#/components/schemas/RunState"}}
      - name: model
        description: Only runs of this model type, in upper or lower case.
        schema:
          type: string
          enum: {{modelTypes}}
      - name: tag
        description: Only runs with this tag; if it is repeated, with all of the tags.
        schema: {type: array, items: {type: string}}
      - name: q
        description: Only runs whose id or name contains this text, in upper or lower case.
        schema: {type: string}
      - name: archived
        description: >-
          `false`, the default, leaves out archived runs; `true` lists only archived runs; `all`
          lists both.
        schema:
          type: string
          enum: {{archivedChoices}}
      - name: sort
        description: >-
          `newest` (the default) and `oldest` sort by submission, `changed` by the latest change of
          state, `name` by name, `priority` by the order in the queue, and `accuracy` by test score,
          best first. Any other word is a fact such as `project`, a setting such as `config.lr` or
          `lr`, or a metric: `NAME` or `last:NAME`, `best:NAME`, `min:NAME`, `max:NAME`. Metrics
          are sorted best first, the others ascending, and runs without the value come last.
        schema: {type: string}
      - name: reverse
        description: Whether to reverse the order.
        schema: {type: boolean, default: false}
      - name: project
        description: Only runs of this project.
        schema: {type: string}
      - name: where
        description: >-
          Only runs that meet this condition on a fact, setting or metric, such as `val/f1>0.8`,
          `lr=0.001..0.1`, `optimizer!=adam` or `name~base`. It can be repeated up to 20 times.
        schema: {type: array, items: {type: string}}
      - name: trials
        description: >-
          `all`, the default, lists the trials of searches like other runs; `none` leaves them out;
          the id or name of a search lists only its trials.
        schema: {type: string}
      - name: limit
        description: Maximum number of runs.
        schema: {type: integer, default: 50, minimum: 1, maximum: 500}
      - name: offset
        description: Number of runs to skip.
        schema: {type: integer, default: 0, minimum: 0, maximum: 2147483647}
    response:
      csv: true
    errors: [SEARCH_NOT_FOUND]

  RUN:
    summary: Show a run
    description: >-
      Shows the run's state with its reason, its progress, attempts and result, and in `workers` how
      many workers train it together.
    errors: [RUN_NOT_FOUND]

  RUN_REMOVE:
    summary: Remove a run
    description: Removes an ended run with its history and its model.
    response:
      status: 204
    errors: [RUN_NOT_FOUND, ILLEGAL_TRANSITION, IN_USE, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN]

  RUN_ANNOTATE:
    summary: Annotate a run
    description: >-
      Changes the run's name, tags, notes, project or archived flag in any state. Omitted fields
      stay unchanged; an empty name or empty notes remove the old ones, and an empty project
      restores the default.
    errors: [RUN_NOT_FOUND, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN]

  RUN_PAUSE:
    summary: Pause a run
    description: >-
      Pauses the run and frees its slot. A run that trains saves a checkpoint first and stays
      PAUSING until its worker has released it. A run that waits is PAUSED at once.
    response:
      status: 202
    errors: [RUN_NOT_FOUND, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN, ILLEGAL_TRANSITION]

  RUN_RESUME:
    summary: Resume a run
    description: >-
      Puts a paused run back at its old position in the queue. It continues from its latest
      checkpoint. A run that is still PAUSING continues without a break. The number of earlier
      losses is reset.
      A queued script that has ended gets a further attempt, which starts with its files. Only its
      person can ask for that, and only a script takes a body. `arguments` follow the submitted
      command, and `fromAttempt` goes back to one of `script.resumed.earlier`. After a refusal with
      the reason `SCRIPT_FILES_ARRIVING`, ask again.
    request:
      headers:
        {{> idempotency-key}}
      bodyRequired: false
    response:
      status: 202
    errors: [RUN_NOT_FOUND, NOT_FOUND, IDEMPOTENCY_CONFLICT, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN, ILLEGAL_TRANSITION]

  RUN_CANCEL:
    summary: Cancel a run
    description: >-
      Requests the cancellation of the run. Its worker stops within a few seconds, and saves a
      checkpoint from which a new run can continue.
    response:
      status: 202
    errors: [RUN_NOT_FOUND, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN, ILLEGAL_TRANSITION]

  RUN_STOP:
    summary: Stop a run and keep its model
    description: >-
      Ends the training after the current iteration, or with folds at a whole epoch. The run
      then tests its model and succeeds. A paused run is resumed for this. `steering` lists the
      request with the key STOP. Scripts, trials and runs that have not trained yet are refused.
    response:
      status: 202
    errors: [RUN_NOT_FOUND, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN, ILLEGAL_TRANSITION]

  RUN_STEER:
    summary: Steer a run
    description: >-
      Changes the learning rate, the number of epochs or both while the run trains or waits. Values
      are absolute, and the latest request for each setting applies. `epochs` must be at least the
      number of epochs that have begun. `steering` lists all requests with the `iteration` after
      which they took effect. If a run has ended, requests without an `iteration` were never
      applied.
    response:
      status: 202
    errors:
      - RUN_NOT_FOUND
      - KAFKA_UNAVAILABLE
      - OUTCOME_UNKNOWN
      - ILLEGAL_TRANSITION
      - INVALID_HYPERPARAMETER

  RUN_PRIORITY:
    summary: Change a run's priority
    description: >-
      Runs with a higher priority start first; runs of equal priority start in the order of their
      submission. The change does not affect a run that already trains.
    errors: [RUN_NOT_FOUND, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN, ILLEGAL_TRANSITION]

  RUN_RETRY:
    summary: Retry a run
    description: >-
      Creates a new run with the settings of an ended one, which becomes its `parent`. Repeating the
      request with the same `Idempotency-Key` returns the same run. Only a queued script takes a
      body, with another `command`.
    request:
      headers:
        {{> idempotency-key}}
      bodyRequired: false
    response:
      status: 202
    errors:
      - RUN_NOT_FOUND
      - KAFKA_UNAVAILABLE
      - OUTCOME_UNKNOWN
      - ILLEGAL_TRANSITION
      - DATASET_NOT_FOUND
      - IDEMPOTENCY_CONFLICT

  RUN_CONTINUE:
    summary: Continue a run
    description: >-
      Creates a new run that trains an ended one for additional epochs. It starts from the ended
      run's model or, if that run did not succeed, from its newest checkpoint, and keeps its batch
      size and seed. `epochs` of the new run includes those of its parents. If the ended run has
      kept its best network, `from` can be `best`; otherwise, the new run starts from the last one.
    request:
      headers:
        {{> idempotency-key}}
    response:
      status: 202
    errors:
      - RUN_NOT_FOUND
      - KAFKA_UNAVAILABLE
      - OUTCOME_UNKNOWN
      - ILLEGAL_TRANSITION
      - INVALID_HYPERPARAMETER
      - DATASET_NOT_FOUND
      - IDEMPOTENCY_CONFLICT

  CLONE_PREVIEW:
    summary: Preview a clone
    description: >-
      Takes the body of a clone, and submits nothing. The response is that of
      `POST /api/v1/networks/{task_type}/preview`, with the expected time of the clone.
    request:
      bodyRequired: false
    response:
      status: 200
    errors: [RUN_NOT_FOUND, UNKNOWN_MODEL_TYPE, INVALID_HYPERPARAMETER, DATASET_NOT_FOUND]

  RUN_CLONE:
    summary: Clone a run
    description: >-
      Creates a new run with the settings of another run in any state, except for the settings in
      the body. It trains from the beginning. With another dataset, optimizer or model type, the
      master chooses again the settings that no request has given, and lists the changes in `choice`.
    request:
      headers:
        {{> idempotency-key}}
      bodyRequired: false
    response:
      status: 202
    errors:
      - RUN_NOT_FOUND
      - KAFKA_UNAVAILABLE
      - OUTCOME_UNKNOWN
      - UNKNOWN_MODEL_TYPE
      - INVALID_HYPERPARAMETER
      - DATASET_NOT_FOUND
      - UNSUPPORTED_SHAPE
      - IDEMPOTENCY_CONFLICT

  RUN_SERIES:
    summary: Get the curves of a run
    description: >-
      Returns each metric as a curve of logged values. A long curve keeps its first and last value,
      and the lowest and highest of each group of neighbours; `means` has the mean around each value.
      A training has `loss`, `accuracy`, `learningRate`, `imagesPerSecond`, `validationLoss`, and
      `validationAccuracy` or `validationError`, with the iteration as the step.
      The metrics of the run have all points; those of a script are in the field `script`.
    query:
      - name: max
        description: The most points of a curve.
        schema: {type: integer, minimum: 10, maximum: 1000, default: 1000}
    errors: [CASSANDRA_UNAVAILABLE]

  SERIES:
    summary: Get one metric of several runs
    description: >-
      Returns the logged values in a range of the x axis, and one neighbour beyond each end. If they
      are more than `points`, it keeps the lowest and the highest of each group of neighbours, and
      `exact` is false. Runs that lack the metric are left out. With `Accept: text/csv`, the answer
      has every value in the range, in the columns `run`, `name`, `step`, `time`, `value`, and `x` if that
      is a metric.
    query:
      - name: run
        description: The id or name of a run. Give it 1 to 50 times.
        schema: {type: array, items: {type: string}}
      - name: name
        description: The name of the metric.
        schema: {type: string}
      - name: x
        description: >-
          `step`, `time` or `metric:NAME`. The time is in seconds since the first value of the run,
          without the pauses between attempts. A metric gives its value at the same step, or else
          at the nearest earlier one.
        schema: {type: string, default: step}
      - name: from
        description: The lowest x.
        schema: {type: number}
      - name: to
        description: The highest x.
        schema: {type: number}
      - name: points
        description: The most points of each run.
        schema: {type: integer, minimum: 10, maximum: 10000, default: 1000}
      - name: packed
        description: >-
          Whether `x`, `values` and `means` are strings: big-endian numbers of 64 bits in base64,
          which are faster to write and to read.
        schema: {type: boolean, default: false}
    response:
      csv: true
    errors: [RUN_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  RUN_METRICS:
    summary: Show a run's metrics
    description: >-
      Lists all metrics that count, in order. Iterations that a later attempt repeated do not count.
      A long run has millions of metrics; read them as a stream, or use `points`. To follow a run
      from here, open its event stream with `end.eventId` as the last event id; the stream may
      repeat the last metrics. The answer has an ETag from about two minutes after the end of the
      run, when all of its metrics are stored. With `Accept: text/csv`, it is CSV.
    query:
      - name: points
        description: >-
          Maximum number of metrics of the type `iteration`. The answer then has the first, the
          last, the lowest and the highest values of each part of the run, so that a chart looks the
          same, and it takes no longer for a long run. Epochs are always complete. The
          fields `network` and `findings` are left out.
        schema:
          type: integer
          minimum: {{minSampledPoints}}
          maximum: {{maxSampledPoints}}
      - name: attempt
        description: All metrics of this attempt instead, also those that no longer count. Not with `points`.
        schema: {type: integer, minimum: 1}
    response:
      csv: true
    errors: [RUN_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  RUN_NETWORK:
    summary: Show a run's network
    description: >-
      Returns the table of layers, all samples of their statistics that count, and the current
      findings about how the network learns. It takes no longer for a long run. Later samples and
      findings arrive in the run's metrics, as `network` and `findings`. The table is empty if both
      the dataset and the model have been removed.
    errors: [RUN_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  RUN_CHANGES:
    summary: Show what a run has changed, and whether that helped
    description: >-
      Compares a clone or a continuation with its parent, and a run that has followed the advice to
      train or fine-tune with the run that gave it. Also lists the settings that the run's own
      advice would change.
    errors: [RUN_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  RUN_REPORT:
    summary: Download the report of a run
    description: >-
      Returns one HTML file that needs no network, with the assessment of the model, the settings
      and the learning curves. It contains items of the data: the worst mistakes and those with
      doubtful labels. The run must have succeeded.
    query:
      - name: withIds
        description: Whether to show the columns that Trainyard has left out, such as ids and names.
        schema: {type: boolean, default: false}
    response:
      fileType: text/html
    errors: [RUN_NOT_FOUND, MODEL_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  RUN_LOGS:
    summary: Show a run's log
    description: Shows the last log lines, oldest first.
    query:
      - name: limit
        description: Maximum number of lines.
        schema: {type: integer, default: 500, minimum: 1, maximum: 10000}
    errors: [RUN_NOT_FOUND, CASSANDRA_UNAVAILABLE]
