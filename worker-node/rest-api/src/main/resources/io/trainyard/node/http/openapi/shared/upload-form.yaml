multipart/form-data:
  schema:
    type: object
    required: [name]
    properties:
      name:
        type: string
      table:
        type: string
        format: binary
        description: >-
          A table with a column to predict: CSV, also compressed with gzip or zip, XLSX, ODS,
          Parquet, JSON Lines or ARFF.
      testTable:
        type: string
        format: binary
        description: >-
          A table with the same columns, used as the test set. For a forecast, it is the plan: the
          coming rows with the columns that are known in advance, and without the label.
      pictures:
        type: string
        format: binary
        description: >-
          A zip file of pictures: in one folder for each class, or with a table or file names that
          give the classes, numbers or tags, or with boxes as COCO, YOLO, Pascal VOC, CVAT XML or CSV.
          Or a zip file of .txt files, in a folder for each class.
          Or a zip file of sound files, arranged like pictures. Or a zip file of IDX files, or a
          NumPy file (.npz) with arrays of pictures and labels.
      testPictures:
        type: string
        format: binary
        description: >-
          A zip file of the same structure, used as the test set; otherwise folders named `test` in
          `pictures` are used.
      trainImages:
        type: string
        format: binary
        description: An IDX file, compressed with gzip or not; requires `trainLabels`.
      trainLabels:
        type: string
        format: binary
        description: An IDX file, compressed with gzip or not.
      testImages:
        type: string
        format: binary
        description: An IDX file, compressed with gzip or not; requires `testLabels`.
      testLabels:
        type: string
        format: binary
        description: An IDX file, compressed with gzip or not.
      label:
        type: string
        description: >-
          For a table: the column to predict, by name or by number from 1. For pictures: the level
          of the folders that are the classes, from 1, or a column of the table beside them.
      predict:
        type: string
        description: Whether the label is `classes`, a `number`, `tags` or `boxes`.
      tagSeparator:
        type: string
        description: What stands between the tags of a cell, such as `/` or a blank.
      mergeClasses:
        type: string
        description: >-
          `true` makes one class of names that differ only in letter case or a final period.
      header:
        type: string
        description: >-
          For a table: whether its first line contains the column names, `true` or `false`.
      delimiter:
        type: string
        description: >-
          For a table: the delimiter, which is a comma, semicolon, tab, vertical bar or blank.
      encoding:
        type: string
        description: >-
          The encoding of the text files, such as `UTF-8` or `windows-1250`. By default, it is
          detected. A byte order mark overrides it.
      decimalComma:
        type: string
        description: >-
          For a table: `true` reads 1,234 as 1.234, `false` as 1234, where the cells leave it open.
      dayFirst:
        type: string
        description: >-
          For a table: `true` reads 03/04/2026 as the third of April, `false` as the fourth of
          March, where the cells leave it open.
      columnUses:
        type: string
        description: >-
          For a table: what becomes of single columns, by name or by number from 1, as a JSON object
          such as `{"age":"NUMBER","ticket":"LEFT_OUT"}`. Others are detected. The uses are
          {{columnUses}}.
      textColumns:
        type: string
        description: >-
          For a table: columns to learn from as text, by name or by number from 1, as a JSON list
          such as `["review"]`. Columns of sentences are detected.
      gaps:
        type: string
        description: >-
          For a table: whether the empty cells and dashes of single columns of numbers are `zero` or
          `unknown`, as a JSON object such as `{"cost":"zero"}`. In other columns, only the dashes
          of accounts are 0.
      resize:
        type: string
        description: >-
          For pictures: the size to scale them to, as rows x columns, such as `28x28`.
      as:
        type: string
        description: >-
          Whether tables hold a picture in each row, `pictures`, recordings, `series`, or
          independent rows, `table`.
      horizon:
        type: string
        description: >-
          For a table with times: forecast so many steps, from 1 to 1000.
      every:
        type: string
        description: >-
          For a forecast: the step, `hour`, `day`, `week`, `month` or `quarter`.
      combine:
        type: string
        description: >-
          For a forecast: what becomes of the rows of one step, `sum`, `mean`, `count` or `last`.
      missing:
        type: string
        description: >-
          For a forecast: whether a time without a row is `zero` or `unknown`.
      holidays:
        type: string
        description: >-
          For a forecast: the holidays of a country or region, own dates, or both, such as `US` or
          `GB-SCT,2025-06-16=Fair,2026-06-15=Fair`. `DATE=none` removes one.
      keepFarTimes:
        type: string
        description: >-
          For a forecast: `true` keeps the rows whose time is far from all others.
      keepPartial:
        type: string
        description: >-
          For a forecast: `true` keeps a period that seems unfinished, `false` leaves out the last.
      idColumn:
        type: string
        description: >-
          For recordings and forecasts: the column that names the recording or series of a row.
      timeColumn:
        type: string
        description: >-
          For recordings and forecasts: the column that orders their rows.
      window:
        type: string
        description: >-
          For a log: the number of rows in a window.
      stride:
        type: string
        description: >-
          For a log: the rows from the start of one window to that of the next.
      joinFiles:
        type: string
        description: >-
          For recordings: whether the tables of a folder are the sensors of one recording.
      grey:
        type: string
        description: >-
          For pictures: `true` removes colours.
      testShare:
        type: string
        description: >-
          The share of items, such as `0.1`, that becomes the test set if none is uploaded.
      group:
        type: string
        description: >-
          For a table: the column whose equal cells keep rows in one split, by name or by number
          from 1, or `none`. Repeated ids are detected. For sounds: `none` separates the clips of a speaker.
      split:
        type: string
        description: >-
          `random` draws each item alone, also equal ones and near copies. `time` tests on the latest rows of a
          table.
      seed:
        type: string
        description: The seed for the choice of test items.
