tag: Export and import
routes:
  EXPORT:
    summary: Export runs, models and datasets
    description: >-
      Downloads a zip file that another cluster can import. It contains ended runs with their
      history and model, and datasets. The file is created while it is sent. An incomplete file
      lacks its index, `trainyard.json`, and is rejected by the import.
    query:
      - name: run
        description: The id or name of a run; may be repeated.
        schema: {type: array, items: {type: string}}
      - name: model
        description: >-
          A run's id, a label, a model's id, or a unique prefix of an id; the run that trained the
          model is exported too. May be repeated.
        schema: {type: array, items: {type: string}}
      - name: dataset
        description: The name or id of a dataset; may be repeated.
        schema: {type: array, items: {type: string}}
      - name: withDatasets
        description: Whether to export the datasets of the runs too.
        schema: {type: boolean, default: false}
      - name: withIds
        description: >-
          Whether datasets keep the columns that Trainyard has left out, such as ids and names.
          Otherwise `omittedColumns` in the index lists these columns.
        schema: {type: boolean, default: false}
    response:
      fileType: application/zip
    errors:
      - RUN_NOT_FOUND
      - MODEL_NOT_FOUND
      - DATASET_NOT_FOUND
      - ILLEGAL_TRANSITION
      - CASSANDRA_UNAVAILABLE

  IMPORT:
    summary: Import an export
    description: >-
      Imports runs, models and datasets. The whole file is read, and every hash, model and item is
      checked, before anything is stored. Existing data stays unchanged, so importing a file again
      has no effect.
    request:
      files:
        multipart/form-data:
          schema:
            type: object
            required: [export]
            properties:
              export:
                type: string
                format: binary
                contentMediaType: application/zip
                description: A file from the export route.
    errors:
      - INVALID_EXPORT
      - INVALID_DATASET
      - KAFKA_UNAVAILABLE
      - CASSANDRA_UNAVAILABLE
      - OUTCOME_UNKNOWN
      - INSUFFICIENT_STORAGE
