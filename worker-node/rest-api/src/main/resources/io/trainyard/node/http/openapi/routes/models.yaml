tag: Models
routes:
  MODELS:
    summary: List models
    description: >-
      Lists trained models with their labels, newest first: all of them, unless there is a `limit`.
      `total` is the number of all models.
    query:
      {{> submitted-by}}
      - name: limit
        description: Maximum number of models.
        schema: {type: integer, minimum: 1, maximum: 500}
      - name: offset
        description: Number of models to skip.
        schema: {type: integer, default: 0, minimum: 0, maximum: 2147483647}

  MODEL:
    summary: Show a model
    description: >-
      Shows a model's properties and the run that trained it.
      {{> model-reference}}
    errors: [MODEL_NOT_FOUND]

  MODEL_CONTENT:
    summary: Download a model
    description: >-
      Downloads the model file, whose data is verified while it is sent. It is a zip file that plain
      DL4J can open, and it also contains the class names, the model's provenance and a README.
      {{> model-reference}}
    query:
      - name: withEncoder
        description: >-
          Whether to add the encoder, if the model has one. Such a file is created while it is sent,
          and its hash is not the model's id.
        schema: {type: boolean, default: false}
      - name: withoutItems
        description: >-
          Whether to leave out what the stored file has of single items. If it has any, the model's
          id is the comment of the zip, and not its hash.
        schema: {type: boolean, default: false}
    response:
      fileType: application/zip
    errors: [MODEL_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  MODEL_REMOVE:
    summary: Remove a model
    description: >-
      Removes the model but not the run that trained it. Fails if the model has a label or another
      run continues from it.
      {{> model-reference}}
    response:
      status: 204
    errors: [MODEL_NOT_FOUND, IN_USE, ILLEGAL_TRANSITION, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN]

  MODEL_LABEL:
    summary: Label a model
    description: >-
      Gives a label, such as `production`, to this model and removes it from any other model. A
      model with a label cannot be removed.
      {{> model-reference}}
    errors: [MODEL_NOT_FOUND, ILLEGAL_TRANSITION, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN]

  MODEL_UNLABEL:
    summary: Remove a label
    description: >-
      Removes the label from this model. Has no effect if the model does not have the label.
      {{> model-reference}}
    errors: [MODEL_NOT_FOUND, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN]

  MODEL_THRESHOLD:
    summary: Store a threshold
    description: >-
      Lets a model of two classes answer the second one if that has at least this probability, in
      predictions and as ONNX. 0.5 removes the threshold.
      {{> model-reference}}
    errors: [MODEL_NOT_FOUND, KAFKA_UNAVAILABLE, OUTCOME_UNKNOWN]

  MODEL_PREDICT:
    summary: Predict for an item
    description: >-
      Predicts the class, number, tags or objects of one item, given as JSON or as a picture. Boxes
      are in pixels of the upright picture. For a model of
      sounds, `item` has the samples from -1 to 1 at 16 kHz. For a model of a
      table, `row` has the cells by column name, or `item` one value for each column that the model
      learned from; a missing value is a gap, as in the training. For a model of pictures, `item`
      contains the numbers from 0 to 255 row by row, as one list or as nested lists; a picture is
      converted to the size and colours of the model's items. If the run still trains, its newest
      checkpoint makes the prediction. If too many requests wait, the node answers BUSY.
      {{> model-reference}}
    query:
      {{> picture-parameters}}
      {{> row-parameters}}
    request:
      files:
        {{> picture-files}}
    errors:
      - MODEL_NOT_FOUND
      - DATASET_NOT_FOUND
      - INVALID_ITEM
      - MODEL_TOO_LARGE
      - CASSANDRA_UNAVAILABLE

  MODEL_INPUTS:
    summary: Show what a model needs for a prediction
    description: >-
      Shows the model's classes, and the columns of a table with an invented example of each or how
      pictures are prepared.
      {{> model-reference}}
    errors: [MODEL_NOT_FOUND, DATASET_NOT_FOUND, MODEL_TOO_LARGE, CASSANDRA_UNAVAILABLE]

  MODEL_TEST_ITEMS:
    summary: Show test items by class and prediction
    description: >-
      Returns up to 30 test items of one class to which the model gives the same or another class:
      those behind a cell of the confusion matrix. If folds have learned the test items, the model
      knows them and makes fewer mistakes than the matrix counts; the assessment has those.
      {{> model-reference}}
    query:
      - name: actual
        description: The number of the items' class, from 0.
        schema: {type: integer, default: 0, minimum: 0, maximum: 65535}
      - name: predicted
        description: The number of the predicted class, from 0.
        schema: {type: integer, default: 0, minimum: 0, maximum: 65535}
    errors: [MODEL_NOT_FOUND, DATASET_NOT_FOUND, MODEL_TOO_LARGE, CASSANDRA_UNAVAILABLE]

  MODEL_ASSESSMENT:
    summary: Show how good a model is and why it errs
    description: >-
      Shows the score to expect on new items, findings with remedies, precision and recall of each
      class, the curves for two classes, the importance of columns, the worst mistakes and doubtful
      labels. A model that was stored without an assessment has what its test results tell.
      {{> model-reference}}
    query:
      - name: limit
        description: Maximum number of mistakes, and of doubtful labels.
        schema:
          type: integer
          default: {{defaultAssessedItems}}
          minimum: 0
          maximum: {{maxAssessedItems}}
      - name: offset
        description: Number of items to skip in both lists.
        schema: {type: integer, default: 0, minimum: 0, maximum: 2147483647}
    errors: [MODEL_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  MODEL_IMPROVEMENT:
    summary: Show whether a model is better than an earlier one
    description: >-
      Compares two models on the items that both were tested on, with the labels of the newer
      version of the dataset. `relevance` says whether that is worth showing beside the verdict.
      {{> model-reference}}
    query:
      - name: since
        description: >-
          The earlier model. By default, the model of an earlier version that this run was derived
          from, or else the newest one of the nearest earlier version. Without one, the outcome is unknown.
        schema: {type: string}
    errors: [MODEL_NOT_FOUND, CASSANDRA_UNAVAILABLE]

  MODEL_SIMILAR:
    summary: Find similar training pictures
    description: >-
      Takes a picture like the route for one prediction, and returns the three training pictures
      whose embeddings are nearest. A model without an encoder for pictures has none.
    request:
      files:
        {{> picture-files}}
    errors:
      - MODEL_NOT_FOUND
      - DATASET_NOT_FOUND
      - INVALID_ITEM
      - MODEL_TOO_LARGE
      - CASSANDRA_UNAVAILABLE

  MODEL_CLIP:
    summary: Show what a model hears of a sound file
    description: >-
      Takes a sound file of up to 10 MB, and returns the clip that a prediction would answer, as WAV.
      Of a `longer` file, this is the loudest window.
      {{> model-reference}}
    request:
      files:
        application/octet-stream:
          schema: {type: string, format: binary}
    errors: [MODEL_NOT_FOUND, DATASET_NOT_FOUND, INVALID_ITEM, MODEL_TOO_LARGE, CASSANDRA_UNAVAILABLE]

  MODEL_EXPLANATION:
    summary: Show which parts of a picture or text decide
    description: >-
      Takes a picture, or a row with texts, like the route for one prediction. The master hides each
      part in turn and predicts again. An `effect` is what the answer loses without the part: log-odds
      of the class or tag, or for a number, multiples of half its range. The `picture` is the one that
      the model receives, and its `effects` are a grid over it. If the answer is `flat`, no part decides.
      {{> model-reference}}
    query:
      - name: label
        description: The class or tag to explain; by default, the first of the prediction.
        schema: {type: string}
      - name: step
        description: >-
          The step after which to answer; by default, the last. Each takes about a second, and the
          master remembers those that are done.
        schema: {type: integer, minimum: 1}
      {{> picture-parameters}}
    request:
      files:
        {{> picture-files}}
    errors: [MODEL_NOT_FOUND, DATASET_NOT_FOUND, INVALID_ITEM, MODEL_TOO_LARGE, CASSANDRA_UNAVAILABLE]

  MODEL_ACTIVATIONS:
    summary: Show what each layer makes of an item
    description: >-
      Takes an item like the route for one prediction. Returns the first 16 channels or 256 units of
      each layer, with at most 32 pixels a side. Of several networks, the first is shown, and of a
      model with an encoder, the layers after it.
      {{> model-reference}}
    query:
      {{> picture-parameters}}
    request:
      files:
        {{> picture-files}}
    errors: [MODEL_NOT_FOUND, DATASET_NOT_FOUND, INVALID_ITEM, MODEL_TOO_LARGE, CASSANDRA_UNAVAILABLE]

  MODEL_FILTERS:
    summary: Show the filters of the first layer
    description: >-
      Returns the first 64 filters of the convolution or dense layer that receives a picture. After
      a whitening layer, the first learned filters follow. Other models have no `layers`.
      {{> model-reference}}
    errors: [MODEL_NOT_FOUND, MODEL_TOO_LARGE, CASSANDRA_UNAVAILABLE]

  MODEL_PREDICTIONS:
    summary: Predict for several items
    description: >-
      Predicts for many items with one request: `rows`, `items` or `pictures` (base64) as JSON, a
      table file as the body, or pictures or a table as multipart/form-data. An invalid item has its
      own `error`. `notes` say what was missing or unknown in a table. With `Accept: text/csv`, the
      answer has the original columns, then `prediction` and `probability` or, for a number, `low`
      and `high`. For tags, `prediction` has them joined by `|`, after a column `probability_TAG`
      for each. A detector has a row for each box, with `xmin`, `ymin`, `xmax` and `ymax`.
      The header `{{predictionListHeader}}` has everything else as JSON. JSON answers
      have at most 100,000 predictions.
      {{> model-reference}}
    query:
      - name: top
        description: Number of classes to return for each item.
        schema: {type: integer, default: 3, minimum: 1, maximum: 1000}
      {{> picture-parameters}}
      {{> row-parameters}}
      - name: probabilities
        description: Whether an answer in CSV of two classes has a last column `probability_CLASS` for each, to sort rows by risk.
        schema: {type: boolean, default: false}
      - name: coco
        description: Whether a detector answers with a COCO file for labelling tools. An unreadable picture then fails the request.
        schema: {type: boolean, default: false}
      - name: remarks
        description: Whether an answer in CSV ends with the columns `unfamiliar` and `notes`.
        schema: {type: boolean, default: false}
      - name: totals
        description: >-
          For a forecast whose values add up: whether to answer with one total over the horizon for
          each series, in place of its steps. Otherwise, the field `totals` has them, in the header
          only the first 10.
        schema: {type: boolean, default: false}
    request:
      files:
        application/octet-stream:
          schema:
            type: string
            format: binary
            description: A table file. Its content type may also be text/csv.
        multipart/form-data:
          schema:
            type: object
            properties:
              pictures:
                type: array
                description: Picture files, each as a part with this name.
                items: {type: string, format: binary}
              table:
                type: string
                format: binary
                description: A table file, instead of pictures.
    response:
      csv: true
    errors:
      - MODEL_NOT_FOUND
      - DATASET_NOT_FOUND
      - INVALID_ITEM
      - INVALID_DATASET
      - MODEL_TOO_LARGE
      - CASSANDRA_UNAVAILABLE
      - INSUFFICIENT_STORAGE

  MODEL_ONNX:
    summary: Download a model as ONNX
    description: >-
      Downloads a zip file with the model in ONNX format, which includes the preparation of items
      and the class names, and a page that shows how to use it from Python, JavaScript and Java.
      {{> model-reference}}
    response:
      fileType: application/zip
    errors: [MODEL_NOT_FOUND, DATASET_NOT_FOUND, CASSANDRA_UNAVAILABLE]
