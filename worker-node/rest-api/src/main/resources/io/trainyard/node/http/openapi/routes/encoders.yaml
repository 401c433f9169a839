tag: Encoders
routes:
  ENCODERS:
    summary: List the encoders
    description: >-
      Lists the pretrained encoders with their size, their licence and whether the cluster has their
      weights.
    errors: [CASSANDRA_UNAVAILABLE]

  ENCODER:
    summary: Show an encoder
    description: Shows an encoder, how far the fetch of its weights is, or why it has failed.
    errors: [CASSANDRA_UNAVAILABLE]

  ENCODER_FETCH:
    summary: Fetch the weights
    description: >-
      Lets the master fetch the weights in the background, unless it has them. A run that needs them
      does this, too.
    response:
      status: 202
    errors: [CASSANDRA_UNAVAILABLE]

  ENCODER_CANCEL:
    summary: Cancel a fetch
    description: Ends the download of the weights. Runs that wait for them fail.
    errors: [CASSANDRA_UNAVAILABLE]

  ENCODER_FILE:
    summary: Download a file of the weights
    description: >-
      Downloads a stored file. `{file}` is a `name` in the encoder's `files`.
    response:
      fileType: application/octet-stream
    errors: [NOT_READY, CASSANDRA_UNAVAILABLE]

  ENCODER_FILE_STORE:
    summary: Store a file of the weights
    description: >-
      Stores the body as this file, for a cluster without a network. It must have the `sha256` that
      the encoder's `files` state.
    request:
      files:
        application/octet-stream:
          schema: {type: string, format: binary}
    errors: [BODY_TOO_LARGE, INSUFFICIENT_STORAGE, CASSANDRA_UNAVAILABLE]
