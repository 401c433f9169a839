tag: Searches
routes:
  SEARCHES:
    summary: List searches
    description: Lists all searches, newest first, without their trials.
    query:
      {{> submitted-by}}

  SEARCH_SUBMIT:
    summary: Search for good hyperparameters
    description: >-
      Submits a search. Its trials are ordinary runs; the master starts one whenever a worker is
      free and no other run waits, or in turn with the waiting runs of other people.
      `space` has the hyperparameters to vary: a range such as
      `0.0001..0.01`, which is logarithmic if its ends differ by a factor of 10 or more, or options
      such as `0,0.2,0.5`; options that are lists are separated by a slash, such as `64,32/128`.
      `run` has what all trials have in common. With `auto` as `model`, the master chooses it as for
      a run. A search over a script has `script` in place of `model` and `run`; each key of `space`
      is then a placeholder such as `{lr}` in its command. All trials are checked before the first one
      starts. Repeating the request with the same `Idempotency-Key` returns the same search.
    request:
      headers:
        {{> idempotency-key}}
    response:
      status: 202
    errors:
      - UNKNOWN_MODEL_TYPE
      - INVALID_HYPERPARAMETER
      - UNSUPPORTED_SHAPE
      - DATASET_NOT_FOUND
      - RUN_NOT_FOUND
      - NOT_FOUND
      - IDEMPOTENCY_CONFLICT
      - CASSANDRA_UNAVAILABLE
      - KAFKA_UNAVAILABLE
      - OUTCOME_UNKNOWN

  SEARCH:
    summary: Show a search
    description: >-
      Shows a search with all of its trials. `{search}` is the id of the search, a unique prefix of
      it, or its name, which then means the newest search with this name.
    errors: [SEARCH_NOT_FOUND]

  SEARCH_REMOVE:
    summary: Remove a search
    description: >-
      Removes a search that has ended, and its trials with their history and models. Trials whose
      model has a label stay as ordinary runs.
    response:
      status: 204
    errors: [SEARCH_NOT_FOUND, ILLEGAL_TRANSITION, IN_USE, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN]

  SEARCH_PAUSE:
    summary: Pause a search
    description: Pauses all trials, which save checkpoints, and starts no new ones.
    response:
      status: 202
    errors: [SEARCH_NOT_FOUND, ILLEGAL_TRANSITION, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN]

  SEARCH_RESUME:
    summary: Resume a search
    description: Continues a paused search. Trials that a user has paused stay paused.
    response:
      status: 202
    errors: [SEARCH_NOT_FOUND, ILLEGAL_TRANSITION, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN]

  SEARCH_CANCEL:
    summary: Cancel a search
    description: Cancels a search and all trials that have not ended.
    response:
      status: 202
    errors: [SEARCH_NOT_FOUND, ILLEGAL_TRANSITION, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN]
