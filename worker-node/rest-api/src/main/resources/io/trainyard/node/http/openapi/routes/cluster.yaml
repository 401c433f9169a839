tag: Cluster
routes:
  KAFKA_STATUS:
    summary: Show Kafka's status
    description: >-
      Shows the brokers, the controller, topics, under-replicated partitions and the workers' lag.
      If Kafka has no quorum or no broker answers, the response is 503 with the status DOWN within 5
      s.

  TEST_PRODUCER:
    summary: Send a test record
    description: Sends one record to the test topic and returns its partition and offset.
    errors: [KAFKA_UNAVAILABLE]

  CLUSTER:
    summary: Show the cluster
    description: Shows the cluster's health, its workers, and the number of queued and running runs.

  CLUSTER_AUDIT:
    summary: Audit the cluster
    description: >-
      Replays the journal from its beginning and compares the result with the state in the running
      master: each run must have at most one terminal state and never leave it. Reads all current
      checkpoints and models from Cassandra and verifies their hashes. Lists runs that have waited
      for a long time, and counts stored data that lacks a copy or that nothing refers to. Only one
      audit runs at a time; it takes seconds to minutes.
    query:
      - name: waiting
        description: Minutes after which the audit lists a run that is still QUEUED or STARTING.
        schema:
          type: integer
          default: {{defaultAuditWaitingMinutes}}
          minimum: 1
          maximum: {{maxAuditWaitingMinutes}}
    errors: [KAFKA_UNAVAILABLE, CASSANDRA_UNAVAILABLE]

  LEFTOVERS:
    summary: Count data without an owner
    description: >-
      Counts the stored data that no run or dataset names and that nobody has deleted, as after the
      loss of the journal. The cluster keeps it.
    query:
      - name: unlisted
        description: Counts only the models of unknown runs and the manifests of datasets, which is quick.
        schema:
          type: boolean
          default: false
    errors: [KAFKA_UNAVAILABLE, CASSANDRA_UNAVAILABLE]

  LEFTOVERS_RECOVER:
    summary: Recover models and datasets
    description: >-
      Registers the stored models and datasets that nothing names, and lists those that are damaged
      or missing. It deletes nothing, and can be repeated.
    errors: [KAFKA_UNAVAILABLE, CASSANDRA_UNAVAILABLE]

  LEFTOVERS_PRUNE:
    summary: Delete data without an owner
    description: >-
      Permanently deletes the data that nothing names, except that of the last hour, and counts what
      it has deleted.
    errors: [KAFKA_UNAVAILABLE, CASSANDRA_UNAVAILABLE]

  CLUSTER_EVENTS:
    summary: List alerts and events
    description: >-
      Lists the alerts that last, and then the latest events, up to 200 in all: services that ended
      or did not answer, computers that came or went, full disks and full heaps. The master keeps
      up to 1,000 events for 30 days, also across restarts.
    query:
      - name: hours
        description: Lists all events of this many hours instead.
        schema:
          type: integer
          minimum: 1
          maximum: 720

  CLUSTER_LOAD:
    summary: Show the load
    description: >-
      Shows a sample for every 10 s of the last hour, with the figures that are known for a service
      or computer. An unknown name has no samples. `period` has the cluster's events in that time,
      and the gaps in which the master, or the service or computer, was off.
    query:
      - name: hours
        description: How far to look back. For more than an hour, a sample is the mean of two minutes.
        schema:
          type: integer
          default: 1
          minimum: 1
          maximum: 24
      - name: service
        description: A service or worker, such as `kafka-1`.
        schema:
          type: string
          default: master-1
      - name: computer
        description: A computer, instead of a service.
        schema:
          type: string

  STORAGE:
    summary: Show what is stored
    description: >-
      Adds up the bytes of datasets, models, checkpoints and encoders. What was deleted and awaits
      the garbage collection counts only in `deletedBytes`.
    errors: [CASSANDRA_UNAVAILABLE]

  STORAGE_FREE:
    summary: Delete unused encoders
    description: >-
      Deletes the weights of the encoders that no run uses, and shows what is stored afterwards. A
      run that needs them makes the master fetch them again. Uploaded weights stay.
    errors: [CASSANDRA_UNAVAILABLE]

  COMPUTERS:
    summary: List computers
    description: Lists the computers with what each does or why it is idle, and what it has contributed.

  RUN_TIMELINE:
    summary: Show a run's timeline
    description: >-
      Shows when each worker of a run has computed, exchanged and waited. The master keeps this as
      long as the run; an imported run has no lanes.
    errors: [RUN_NOT_FOUND]

  WORKERS:
    summary: List workers
    description: Lists the workers with the state from their latest heartbeats.

  WORKER_EXITED:
    summary: Report the end of a worker
    description: >-
      Reports that a worker process has ended, so that its runs continue elsewhere at once.
      Supervisors of worker processes use this route, and the gateway for a removed computer. The
      `pid` 0 stands for the newest process of the worker.
    response:
      status: 204
    errors: [WORKER_NOT_FOUND]

  SEND_TEST_RECORD:
    summary: Send a test record
    description: Sends one record to the test topic and returns its partition and offset.
    errors: [KAFKA_UNAVAILABLE]

  KAFKA_CLIENT:
    summary: Show the settings for Kafka clients
    description: >-
      Shows the settings with which programs of your own can read from Kafka, by their names in
      Kafka. They contain a password.
