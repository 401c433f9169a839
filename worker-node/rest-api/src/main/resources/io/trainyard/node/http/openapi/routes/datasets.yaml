tag: Datasets
routes:
  STORE_MNIST:
    summary: Store MNIST
    description: >-
      Stores MNIST in Cassandra as compressed chunks of 5 MB. If it is already stored, the response
      has the status `present`.
    query:
      - name: source
        description: >-
          `auto` uses the configured folder, the cache or the public mirrors. `synthetic` generates
          digits instead and marks the dataset as synthetic.
        schema: {type: string, enum: [auto, synthetic], default: auto}
    errors: [MNIST_UNAVAILABLE, CASSANDRA_UNAVAILABLE, INSUFFICIENT_STORAGE]

  WARM_CACHE:
    summary: Cache a dataset by name
    description: Copies all chunks of a dataset from Cassandra to Redis.
    query:
      - name: dataset
        description: >-
          The dataset's id, a unique prefix of the id, or its name; the default is `mnist`.
        schema: {type: string}
    errors: [DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE, REDIS_UNAVAILABLE]

  DATASETS:
    summary: List datasets
    description: Lists the newest version of each dataset, and those that are being stored.
    errors: [CASSANDRA_UNAVAILABLE]
    query:
      {{> submitted-by}}

  DATASET_ADD:
    summary: Upload a dataset
    description: >-
      Stores a dataset from a table, a zip file of pictures, or IDX files,  sent as
      multipart/form-data. A single invalid item rejects the upload; `/api/v1/uploads` offers a
      preview first. The dataset becomes visible when it is stored completely.
    request:
      files:
        {{> upload-form}}
    response:
      status: 201
    errors: [NAME_TAKEN, INVALID_DATASET, CASSANDRA_UNAVAILABLE, INSUFFICIENT_STORAGE]

  DATASET_STORE_MNIST:
    summary: Store MNIST
    description: >-
      Stores MNIST in Cassandra as compressed chunks of 5 MB. If it is already stored, the response
      has the status `present`.
    query:
      - name: source
        description: >-
          `auto` uses the configured folder, the cache or the public mirrors. `synthetic` generates
          digits instead and marks the dataset as synthetic.
        schema: {type: string, enum: [auto, synthetic], default: auto}
    errors: [MNIST_UNAVAILABLE, CASSANDRA_UNAVAILABLE, INSUFFICIENT_STORAGE]

  DATASET:
    summary: Show a dataset
    description: Finds a dataset by its id, a unique prefix of the id, a name, or `name@2`.
    errors: [DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  DATASET_REMOVE:
    summary: Remove a dataset
    description: >-
      Removes a dataset. Fails while a run that has not ended uses it. If the dataset has several
      names and you give one of them, only this name is removed. A name stands for all versions; an
      id or `name@2` for one, which must be the oldest or the newest.
    response:
      status: 204
    errors: [DATASET_NOT_FOUND, IN_USE, CASSANDRA_UNAVAILABLE]

  DATASET_WARM:
    summary: Cache a dataset
    description: Copies all chunks of the dataset from Cassandra to Redis.
    errors: [DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE, REDIS_UNAVAILABLE]

  DATASET_CHUNKS:
    summary: Show where a dataset's chunks are stored
    description: Shows for each chunk how many Cassandra nodes hold it and whether Redis caches it.
    errors: [DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  DATASET_ITEMS:
    summary: List the items of a dataset
    description: >-
      Returns a page of the items that match, in their stored order, each with its file or cells.
      With `model`, held-out items also have its answer. The first filter by `label` or `text` reads
      the whole dataset.
    query:
      - name: label
        description: Only items of this class, or with this tag.
        schema: {type: string}
      - name: text
        description: Only items whose file name, cells or texts contain this, in any letter case.
        schema: {type: string}
      - name: model
        description: A model that has learned this version of the dataset.
        schema: {type: string}
      - name: answer
        description: Only items to which the model has given this class.
        schema: {type: string}
      - name: only
        description: >-
          `doubtful` lists the items whose label may be wrong, the most doubtful first. `mistakes`
          lists these and then the other wrong answers; for numbers, the 100 worst.
        schema: {type: string, enum: [mistakes, doubtful]}
      - name: offset
        description: How many items to skip.
        schema: {type: integer, minimum: 0, default: 0}
      - name: limit
        description: At most 100, or 10,000 with `brief`.
        schema: {type: integer, minimum: 0, maximum: 10000, default: 20}
      - name: brief
        description: Whether the items have only their labels and answers.
        schema: {type: boolean, default: false}
    errors: [DATASET_NOT_FOUND, MODEL_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  DATASET_SAMPLES:
    summary: Show some items of a dataset
    description: >-
      Returns some training items: pictures as PNG in base64, table rows as their values. With
      `item`, it returns the items at these positions, with the names of their files or with their
      lines and original cells.
    query:
      - name: split
        description: The split of the items; by default `training`.
        schema: {type: string, enum: [training, validation, test]}
      - name: item
        description: The position of an item in its split, from 0. Repeat it for up to 100 items.
        schema: {type: array, items: {type: integer, minimum: 0}}
    errors: [DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  DATASET_DEFAULTS:
    summary: Show the defaults for training on a dataset
    description: >-
      Returns the default hyperparameters of each model type for this dataset, or why the model type
      cannot learn it. Runs use these values for the fields that a request leaves out. `recommended`
      is what a run of the type `auto` would get, and why; `expected` says about how long the runs
      take. With the id of an upload, the answer is for the dataset that it would become. `mnist`
      has defaults before it is stored.
    errors: [DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  DATASET_VERSIONS:
    summary: List the versions of a dataset
    description: >-
      Lists all versions of the dataset, newest first, each with what changed. `allowedChanges` says
      whether a new version may have corrections and additions, and why not.
    errors: [DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  DATASET_VERSION_ADD:
    summary: Make a new version of a dataset
    description: >-
      Corrects, confirms or leaves out items, renames or merges classes, and adds items. Give the
      version that you changed by its id or as `name@2`. If it is no longer the newest, the request
      fails unless `onto` names the newest. Repeating a request makes no second version.
    request:
      files:
        multipart/form-data:
          schema:
            type: object
            properties:
              changes:
                type: string
                format: binary
                contentMediaType: application/json
                description: The JSON, as a file or as a field of up to 4,096 bytes.
              file:
                type: array
                description: Up to 1,000 files with new items, each as a part with this name.
                items: {type: string, format: binary}
    response:
      status: 201
    errors:
      - DATASET_NOT_FOUND
      - VERSION_CONFLICT
      - INVALID_DATASET
      - CASSANDRA_UNAVAILABLE
      - INSUFFICIENT_STORAGE

  UPLOADS:
    summary: List uploads
    description: Lists the uploads of this master that are neither published nor discarded.
    query:
      {{> submitted-by}}

  UPLOAD_STAGE:
    summary: Upload files for a preview
    description: >-
      Reads the files and returns a preview: the item shape, the classes and how often each occurs,
      some items, and the first 20 invalid items with their place. The upload becomes a dataset only
      when it is published; otherwise it is discarded after an hour. Sending the same files, options
      and name again returns the same upload. If a table has classes and a number such as a price,
      the classes become the label, with a warning; the header `Prefer: ask` refuses it instead.
    request:
      files:
        {{> upload-form}}
    response:
      status: 201
    errors: [INVALID_DATASET, INSUFFICIENT_STORAGE]

  UPLOAD:
    summary: Show an upload
    description: Shows the preview of an upload.
    errors: [UPLOAD_NOT_FOUND]

  UPLOAD_CHANGE:
    summary: Change an upload
    description: >-
      Renames the future dataset, or reads the uploaded files again with other options, and returns
      the new preview. If the files cannot be read with these options, the upload stays as it was.
    errors: [UPLOAD_NOT_FOUND, INVALID_DATASET, INSUFFICIENT_STORAGE]

  UPLOAD_PUBLISH:
    summary: Publish an upload
    description: >-
      Stores the upload as a dataset. If it has invalid items, set `leaveOutFaults` to publish only
      the valid ones; otherwise the request fails. If it is already published, the response has the
      status `present`.
    response:
      status: 201
    errors:
      - UPLOAD_NOT_FOUND
      - NAME_TAKEN
      - INVALID_DATASET
      - CASSANDRA_UNAVAILABLE
      - INSUFFICIENT_STORAGE

  UPLOAD_DISCARD:
    summary: Discard an upload
    description: Deletes the upload and its files.
    response:
      status: 204
    errors: [UPLOAD_NOT_FOUND]
