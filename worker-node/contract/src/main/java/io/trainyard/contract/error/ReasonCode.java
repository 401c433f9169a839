package io.trainyard.contract.error;

/** The reasons for states and refusals, with the values of {@link CodedReason} in brackets. */
public enum ReasonCode {
  /** No worker is up. */
  NO_WORKER,
  /** No worker is up, and one is being started. */
  WORKER_STARTING,
  /** All slots are taken (busy workers, all workers, runs before it in the queue). */
  NO_FREE_WORKER,
  /** The next attempt starts after a delay (seconds, number of the last attempt). */
  RETRY,
  /** The master looks up the dataset (dataset). */
  DATASET_LOOKUP,
  /** The master reads the files of a dataset (dataset). */
  DATASET_READING,
  /** The master downloads a dataset (dataset, megabytes of the file so far, all megabytes or 0). */
  DATASET_DOWNLOADING,
  /** The master stores a dataset (dataset, stored items, all items). */
  DATASET_STORING,
  /** No dataset has this name or id (dataset). */
  DATASET_MISSING,
  /** The dataset cannot be looked up, because too few Cassandra nodes respond (dataset). */
  DATASET_STORE_DOWN,
  /** MNIST is to be stored, and its files were not found (a sentence in English). */
  MNIST_MISSING,
  /** The dataset cannot be used for another reason (dataset, a sentence in English). */
  DATASET_UNAVAILABLE,
  /** The master looks whether the weights that a run needs are stored (encoder). */
  WEIGHTS_LOOKUP,
  /** The master fetches them (encoder, megabytes so far, all megabytes). */
  WEIGHTS_DOWNLOADING,
  /**
   * The download pauses (encoder, megabytes so far, all megabytes, 1 if the hub is busy or 0 if it
   * does not answer, seconds until the next try).
   */
  WEIGHTS_RETRYING,
  /** The master writes them to Cassandra (encoder, megabytes so far, all megabytes). */
  WEIGHTS_STORING,
  /** The run is offered to a worker (worker). */
  OFFERED,
  /** A worker has claimed the run (worker). */
  CLAIMED,
  /** The run trains on a worker (worker). */
  RUNNING,
  PAUSING,
  PAUSED,
  PAUSED_WITH_SEARCH,
  CANCELLING,
  CANCELLED,
  /** The search cancelled its trial for a reason without a code (a sentence in English). */
  STOPPED_BY_SEARCH,
  /** ASHA stopped a trial (its validation accuracy in percent, completed epochs). */
  WORSE_TRIAL,
  /** ASHA stopped a script (the metric, its value as a text, how often it was logged). */
  WORSE_SCRIPT_TRIAL,
  /** A trial succeeded without the goal of its search (the metric, the logged names). */
  SEARCH_METRIC_MISSING,
  /** The first trials of a search over a script failed (their number). */
  SEARCH_TRIALS_FAILED,
  /** A script has gone on after the end of its search. */
  TRIAL_RESUMED,
  CANCELLED_WITH_SEARCH,
  /** The trial was cancelled because the time of its search was over. */
  SEARCH_TIME_USED_UP,
  SUCCEEDED,
  /**
   * The run has failed, because its loss is NaN, infinite or has exploded (loss, iteration and,
   * only if its best network was kept, the iteration of that).
   */
  DIVERGED,
  /** The run has failed, because it needs more memory than the worker may use. */
  OUT_OF_MEMORY,
  /** Too many attempts have failed without progress (attempts, the last reason in English). */
  NO_PROGRESS,
  /** Too many attempts failed without progress; the last one lost its worker (attempts). */
  WORKERS_LOST,
  KAFKA_DOWN,
  /** Kafka has a problem (a sentence in English). */
  KAFKA_DEGRADED,
  /** Kafka has the problems that the next codes name, and runs continue. */
  KAFKA_RUNS_CONTINUE,
  /** A topic does not answer (topic). */
  KAFKA_TOPIC_SILENT,
  /** Kafka lacks replicas (partitions with too few replicas). */
  KAFKA_REPLICAS_MISSING,
  /** The number of tasks that wait for workers is not known. */
  KAFKA_LAG_UNKNOWN,
  CASSANDRA_DOWN,
  /** Cassandra nodes are down (answering nodes, all nodes). */
  CASSANDRA_NODES_DOWN,
  /** Cassandra nodes do not answer (names of the nodes). */
  CASSANDRA_NODES_SILENT,
  /** The nodes answer, but do not know each other yet. */
  CASSANDRA_NODES_SEPARATE,
  /** Stored data lacks copies (blobs and datasets with one copy). */
  COPIES_MISSING,
  /** Stored data is lost (what is lost, in English). */
  DATA_LOST,
  REDIS_DOWN,
  MASTER_DOWN,
  WORKERS_DOWN,
  /** Some workers get no tasks (workers that do, all workers). */
  WORKERS_WITHOUT_TASKS,
  /** The service was up and answers late (service). */
  SERVICE_SLOW,
  /** The journal has a record of a newer version. */
  UPGRADE_NEEDED,
  /** A client is older than its cluster (version of the client, version of the cluster). */
  UPDATE_CLIENT,
  /** A client is newer than its cluster (version of the client, version of the cluster). */
  UPDATE_CLUSTER,
  /** Only one worker can train the run, because the dataset does not fit into its memory. */
  ONE_WORKER_STREAMED,
  /** Only one worker can train the run, because its network is too large (most parameters). */
  ONE_WORKER_LARGE_NETWORK,
  /** A model type cannot train on a dataset (most classes, classes of the dataset). */
  MODEL_CLASSES,
  MODEL_NEEDS_PICTURES,
  MODEL_NOT_FOR_BOXES,
  /** The model type reads items row by row, and these have only one. */
  MODEL_NEEDS_ROWS,
  /** The pictures are too small for the convolutions (filters, fewest rows and columns). */
  MODEL_PICTURES_TOO_SMALL,
  /** The network would be too large (parameters, most parameters). */
  MODEL_TOO_LARGE,
  /** The master has chosen an encoder for photos, or for boxes (encoder). */
  CHOSE_PHOTO_ENCODER,
  CHOSE_DETECTOR,
  /** A detector sees tiles (their number along each side, a resolution without tiles). */
  SEES_TILES,
  /** A worker cannot train a detector with these tiles (needed megabytes, available ones). */
  TILES_TOO_LARGE,
  /** The accurate encoder would take too long (fast encoder, accurate one, its minutes). */
  CHOSE_FAST_ENCODER,
  /** The master has chosen an encoder for texts (encoder, 1 if they are in English or else 0). */
  CHOSE_TEXT_ENCODER,
  /** The weights of the best encoder cannot be had (stored encoder, best one). */
  CHOSE_STORED_ENCODER,
  /** The request names the encoder (encoder). */
  CHOSE_GIVEN_ENCODER,
  /** The pictures are drawings like those of MNIST (model type). */
  CHOSE_FOR_DRAWINGS,
  /** There are many tiny or grey pictures (model type). */
  CHOSE_FOR_PLAIN_PICTURES,
  /** A hyperparameter of the request rules out an encoder (model type, its key). */
  CHOSE_FOR_SETTING,
  /** The dataset is a table without texts (model type). */
  CHOSE_FOR_TABLE,
  CHOSE_FOR_RECORDINGS,
  /** The items are sounds (encoder). */
  CHOSE_SOUND_ENCODER,
  /** Another model type than the MLP was asked to train on sounds. */
  SOUNDS_NEED_MLP,
  /** A network of sounds has no pretrained encoder. */
  LEARNS_FROM_SPECTRUM,
  /** No encoder suits the items (model type). */
  CHOSE_FOR_OTHER_ITEMS,
  /** Without weights, the network trains from scratch (model type, why in English, encoder). */
  CHOSE_WITHOUT_WEIGHTS,
  /** A pretrained model forecasts beside the network (encoder). */
  FORECASTER_CHOSEN,
  /** The same, because the user has named it (encoder). */
  FORECASTER_GIVEN,
  /** None does, because its weights cannot be had (encoder, why in English). */
  FORECASTER_MISSING,
  /** How long it takes to encode a dataset for the first time (items, seconds or minutes). */
  ENCODING_SECONDS,
  ENCODING_MINUTES,
  FINE_TUNING_MINUTES,
  /** A default run is long (its minutes, those of a quick run, the options for that). */
  TRAINING_MINUTES,
  /** More time would give a better model (the minutes of the time "best"). */
  MORE_TIME,

  SEARCH_WITHOUT_TIME,
  SHARED_MINUTES,
  SHARED_EPOCHS,
  MIRRORS,
  DOES_NOT_MIRROR,
  FINE_TUNING_NEEDS_ENCODER,
  FINE_TUNING_TOO_FEW_ITEMS,
  FINE_TUNING_TOO_MANY_ITEMS,
  /** The stored pictures are smaller than an encoder wants (width, height). */
  PICTURES_SMALL_FOR_ENCODER,
  /** The pictures may be drawings or scans, for which a CNN may be better than an encoder. */
  CNN_MAY_BE_BETTER,
  /** The dataset is small, so the model is the average of several networks (folds). */
  TRAINS_FOLDS,
  GROWS_TREES,
  NO_TREES_FOR_PICTURE_ROWS,
  /** The label is an amount whose typical values would add up to far too little. */
  ANSWERS_EXPECTED_VALUES,
  /** The dataset cannot have trees (the most columns, the most classes). */
  TREES_NEED_TABLE,
  /** The dataset has too few items, or groups of items, for the folds (most folds). */
  FOLDS_NEED_ITEMS,
  /** The networks of all folds do not fit into the memory of a worker (most folds). */
  FOLDS_NEED_MEMORY,
  /** The encoder takes pictures, and the dataset has none (encoder). */
  ENCODER_NEEDS_PICTURES,
  /** The encoder takes texts, and the dataset has none (encoder). */
  ENCODER_NEEDS_TEXTS,
  /** The encoder forecasts, and the dataset is no forecast (encoder). */
  ENCODER_NEEDS_SERIES,
  /** The encoder takes sounds, and the dataset has none (encoder). */
  ENCODER_NEEDS_SOUNDS,
  /** The hyperparameter changes pictures, which an encoder sees only once (its key). */
  SETTING_NOT_WITH_ENCODER,
  SETTING_NOT_WITH_FINE_TUNING,
  /** A request is refused, because a hyperparameter has another value than allowed (its key). */
  SETTING_NOT_ALLOWED,
  /** The hyperparameter needs a dataset with validation items (its key). */
  SETTING_NEEDS_VALIDATION,
  /** The hyperparameter changes pictures, and the dataset has none (its key). */
  SETTING_NEEDS_PICTURES,
  /** The hyperparameter concerns classes, and the label is a number (its key). */
  SETTING_NEEDS_CLASSES,
  /** The hyperparameter concerns the prediction of a number for each item (its key). */
  SETTING_NEEDS_NUMBER,
  /** The label is tags (key). */
  SETTING_NOT_WITH_TAGS,
  SETTING_NOT_WITH_BOXES,
  SETTING_NEEDS_BOXES,
  /** A search varies the hyperparameter, but has fewer than two values for it (its key). */
  SETTING_NEEDS_VALUES,
  /** A search has a range for a hyperparameter that needs single values (its key). */
  SETTING_WITHOUT_RANGE,
  /** The range of a hyperparameter does not go from a lower to a higher number (its key, ends). */
  SETTING_RANGE_REVERSED,
  /** A search over a script has neither a range nor options for a value (its name). */
  SEARCH_NEEDS_VALUES,
  /** The range 0..1 has only two whole numbers (the name of the value). */
  SEARCH_RANGE_AMBIGUOUS,
  /** The command lacks the placeholder of a varied value (its name, the placeholder). */
  SEARCH_NAME_UNUSED,
  /** A varied value would be run as a program or as code (its placeholder). */
  SEARCH_VALUE_IS_CODE,
  /** A varied value looks like a secret (its name). */
  SEARCH_VALUE_IS_SECRET,
  /** The batch is larger than the dataset (training items of the dataset). */
  BATCH_TOO_LARGE,
  /** The run has begun more epochs than requested (begun epochs). */
  EPOCHS_BEGUN,
  /** A name or tag is empty, too long or has several lines (most characters). */
  INVALID_NAME,
  INVALID_LABEL,
  /** No master answers (addresses). */
  NO_MASTER,
  /** A proxy answers instead of the master (address, status: 413 or 502 to 504). */
  PROXY_ANSWER,
  /** No run has the id of the request. */
  UNKNOWN_RUN,
  RUN_ENDED,
  RUN_NOT_ENDED,
  /** The run cannot be continued, because it ended before its first checkpoint. */
  RUN_WITHOUT_CHECKPOINT,
  RUN_WITHOUT_MODEL,
  SEARCH_WITHOUT_SETTINGS,
  /** The settings of a search have too few combinations (combinations, requested trials). */
  SEARCH_TOO_SMALL,
  /** A grid tries all combinations (combinations, requested trials). */
  GRID_INCOMPLETE,
  /** The grid has too many combinations (most combinations). */
  GRID_TOO_LARGE,
  /** A search with ASHA cannot vary the epochs. */
  ASHA_SETS_EPOCHS,
  /** A search needs a dataset with validation items (dataset). */
  SEARCH_NEEDS_VALIDATION,
  /** The model cannot be removed (its labels). */
  MODEL_LABELLED,
  /** The model cannot be removed, because an active run continues from it (run). */
  MODEL_CONTINUED,
  /** A model that was trained on a table cannot classify pictures. */
  MODEL_NEEDS_TABLE,
  /** A picture or a sound file cannot be classified (an {@code ImportNote} that says why). */
  INVALID_PICTURE,
  /** No dataset has this name or id (dataset). */
  UNKNOWN_DATASET,
  /** Active runs or searches use the dataset (dataset). */
  DATASET_IN_USE,
  /** MNIST and the synthetic digits have no versions. */
  CHANGE_BUILT_IN,
  CHANGE_FORECAST,
  /** A dataset whose number labels 0.2.0 stored has no versions. */
  CHANGE_ROUNDED_NUMBERS,
  /** The dataset is too large for versions. */
  CHANGE_TOO_MANY_ITEMS,
  /** A dataset that is split by time takes no new items. */
  ADD_TO_SPLIT_BY_TIME,
  ADD_TO_UNKNOWN_GROUPS,
  /** Another dataset has the name (name). */
  NAME_TAKEN,
  /** The preview of an upload was saved, discarded or has expired. */
  UPLOAD_GONE,
  /** The upload is too large (most megabytes). */
  UPLOAD_TOO_LARGE,
  /** The disk is too full (free megabytes, needed megabytes). */
  DISK_FULL,
  DISK_FULL_FOR_ENCODING,
  /** The file for an import is no complete export. */
  NO_EXPORT,
  /** This and the next six say why a file is no dataset (file). It may also not exist. */
  FILE_UNREADABLE,
  FILE_EMPTY,
  FILE_DAMAGED,
  FILE_PACKED,
  FILE_UNKNOWN,
  PICKLE,
  SINGLE_ARRAY,
  /** The file has something other than a table (file, what it is in English). */
  NO_TABLE,
  /** The table has no rows (file). */
  NO_ROWS,
  /** The file has several tables (file). */
  SEVERAL_TABLES,
  /** A log says which files of the folder count (file, format such as Delta Lake). */
  VERSIONED_TABLE,
  /** The label has lists, maps or binary data (column). */
  LABEL_UNREAD,
  /** The table has times and one number (file, column of the number). */
  FORECAST,
  /** The dataset is a forecast (model type). */
  CHOSE_FOR_FORECAST,
  FORECAST_NEEDS_TIMES,
  FORECAST_NEEDS_NUMBER,
  FORECAST_NEEDS_ONE_TABLE,
  /** Several columns could be forecast (the columns that fit). */
  FORECAST_WHICH_LABEL,
  FORECAST_OPTIONS,
  /** The series are too short (values, fewest). */
  FORECAST_TOO_SHORT,
  FORECAST_TOO_SPARSE,
  /** The table has no times (file, a time as an example). */
  FORECAST_NO_TIMES,
  /** The horizon is too long for the series (horizon, values). */
  FORECAST_TOO_FAR,
  FORECAST_TOO_FINE,
  /** The table is too large for a forecast (most rows, most series). */
  FORECAST_TOO_LARGE,
  /** There are too many series for the horizon (series, most steps). */
  FORECAST_TOO_MANY_SERIES,
  FORECAST_NEEDS_TABLE,
  /** The table lacks a column (file, column). */
  FORECAST_COLUMN_MISSING,
  FORECAST_UNREAD_TIME,
  FORECAST_NOT_PLANNED,
  FORECAST_PLAN_COUNTED,
  /** The label has no values (label). */
  FORECAST_NO_VALUES,
  /** The country of the holidays is unknown (what was given). */
  FORECAST_UNKNOWN_COUNTRY,
  /** The region of the holidays is unknown (what was given, the codes of its country). */
  FORECAST_UNKNOWN_REGION,
  FORECAST_HOLIDAYS_NEED_DAYS,
  FORECAST_HOLIDAY_DATE,
  FORECAST_WITHOUT_TOTALS,
  FORECAST_WITHOUT_FOLDS,
  FORECAST_WITHOUT_ONNX,
  /** A quote in a table is never closed (file, line as text). */
  OPEN_QUOTE,
  /** The table has only one column (file). */
  ONE_COLUMN,
  /** The test table lacks columns of the training table (file, columns). */
  COLUMNS_MISSING,
  /** The table has no such column (column). */
  UNKNOWN_COLUMN,
  /** No sensor of the recordings has the column that is to be the label (column). */
  UNKNOWN_SENSOR_COLUMN,
  /** The recordings have no such sensors or channels (their names). */
  UNKNOWN_SENSOR,
  /** Each class has only one folder of sensors, so none is left for the test (file). */
  ONE_RECORDING_PER_CLASS,
  /** No column of the table has to be the one with the classes. */
  CLASSES_UNCLEAR,
  /** The column for the classes has no values (column). */
  CLASSES_EMPTY,
  /** The column for the classes has texts or a quantity instead (column, different values). */
  NO_CLASSES,
  /** The table has no input columns besides its classes. */
  NO_INPUTS,
  /** All items have the same class (class). */
  ONE_CLASS,
  /** There are too many classes (most classes). */
  TOO_MANY_CLASSES,
  /** The label cannot be classes (column, a cell). */
  LABEL_HAS_TAGS,
  /** There are too many tags (column, most tags). */
  TOO_MANY_TAGS,
  /** There are too few tags (column). */
  TOO_FEW_TAGS,
  /** Tags need a table (file). */
  TAGS_NEED_TABLE,
  /** The dataset has too few items (fewest items). */
  TOO_FEW_ITEMS,
  /** Items are invalid (their number, all items, place of the first, an {@code ImportNote}). */
  FAULTY_ITEMS,
  /** The archive or folder has no pictures (file). */
  NO_PICTURES,
  /** Neither folders nor names nor tables tell the classes of the pictures (file). */
  PICTURES_WITHOUT_CLASSES,
  /** The archive or folder has no sound files (file). */
  NO_CLIPS,
  FILES_NOT_LISTED,
  NO_PICTURES_IN_TABLE,
  PICTURE_ROWS_UNLABELLED,
  OPTION_NOT_FOR_PICTURE_ROWS,
  GROUP_NEEDS_TABLE,
  NAMES_UNMATCHED,
  LABELS_UNREADABLE,
  LABEL_TABLES_TOO_LARGE,
  LABELS_ARE_BOXES,
  LABELS_ARE_SPANS,
  SAMPLES_ARE_DOCUMENTS,
  TEXTS_WITHOUT_CLASSES,
  NO_TEXTS,
  /** Neither folders nor names nor tables tell the classes of the clips (file). */
  CLIPS_WITHOUT_CLASSES,
  /** Images and labels of an IDX dataset have to be uploaded together. */
  IDX_FILE_MISSING,
  /** The IDX files with images and labels were swapped. */
  IDX_FILES_SWAPPED,
  /** The IDX files do not belong together (labels, images). */
  IDX_COUNTS,
  /**
   * An IDX file is invalid (0 for the training images, 1 for their labels, 2 for the test images or
   * 3 for their labels; first invalid byte, the end of an English sentence that says why).
   */
  INVALID_IDX_FILE,
  /** A script that its user has started runs (computer). */
  SCRIPT_RUNNING,
  /** A script is silent, and may return (hours after which it fails). */
  SCRIPT_NO_CONTACT,
  /** A script has been silent for too long (hours). */
  SCRIPT_SILENT,
  /** A script cannot be resumed yet, because its worker is sending its last files. */
  SCRIPT_FILES_ARRIVING,
  /** A queued script was interrupted, and is not started again (worker, why). */
  SCRIPT_LOST,
  SCRIPT_NOT_ALLOWED,
  SCRIPT_NO_GPUS,
  /** The workers that a script needs together, and those that could run it. */
  SCRIPT_FEW_WORKERS,
  SCRIPT_WORKERS_BUSY,
  SCRIPT_GPUS_BUSY,
  SCRIPT_DISK_FULL,
  SCRIPT_HELD,
  /** A script has failed without saying why (its exit code). */
  SCRIPT_EXIT_CODE,
  /** The user of a script has stopped it. */
  SCRIPT_INTERRUPTED
}
