package io.trainyard.contract.api;

import io.trainyard.contract.cluster.AuditReport;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.ComputerList;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaClientSettings;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.cluster.Leftovers;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.cluster.RecoveryReport;
import io.trainyard.contract.cluster.StorageReport;
import io.trainyard.contract.cluster.TestRecord;
import io.trainyard.contract.cluster.WorkerExit;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.dataset.ChunkMap;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ItemList;
import io.trainyard.contract.dataset.PublishRequest;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.dataset.WarmAnswer;
import io.trainyard.contract.encoder.EncoderList;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.HeardClip;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.ItemsRequest;
import io.trainyard.contract.model.LayerImages;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.ModelList;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.contract.model.Threshold;
import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.PriorityRequest;
import io.trainyard.contract.run.RunList;
import io.trainyard.contract.run.RunTimeline;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.RunChanges;
import io.trainyard.contract.score.SimilarPictures;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.ResumeRequest;
import io.trainyard.contract.script.RetryRequest;
import io.trainyard.contract.script.RunMedia;
import io.trainyard.contract.script.ScriptArchive;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptMediaList;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptTraining;
import io.trainyard.contract.search.SearchList;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonList;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.PersonToken;
import io.trainyard.contract.team.Rights;
import io.trainyard.contract.telemetry.LogHistory;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.contract.telemetry.SeriesPage;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenList;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.contract.transfer.ImportAnswer;
import java.util.Optional;

/** The record types of each route's JSON request and answer. */
public final class RouteBodies {
  private RouteBodies() {}

  /** The type of the JSON body; empty for a route without a body or with a file upload. */
  public static Optional<Class<?>> request(Route route) {
    return switch (route) {
      case SEND_TASK, TASK_CHECK, NETWORK_PREVIEW -> Optional.of(TaskRequest.class);
      case SCRIPT_BEGIN -> Optional.of(ScriptRequest.class);
      case SCRIPT_BATCHES -> Optional.of(ScriptReport.class);
      case SCRIPT_TRAINING -> Optional.of(ScriptTraining.class);
      case SCRIPT_END -> Optional.of(ScriptEnd.class);
      case SCRIPT_RANKS -> Optional.of(RankReport.class);
      case WORKER_EXITED -> Optional.of(WorkerExit.class);
      case RUN_ANNOTATE -> Optional.of(AnnotateRequest.class);
      case RUN_STEER -> Optional.of(SteerRequest.class);
      case RUN_PRIORITY -> Optional.of(PriorityRequest.class);
      case RUN_RESUME -> Optional.of(ResumeRequest.class);
      case RUN_RETRY -> Optional.of(RetryRequest.class);
      case RUN_CONTINUE -> Optional.of(ContinueRequest.class);
      case RUN_CLONE, CLONE_PREVIEW -> Optional.of(CloneRequest.class);
      case SEARCH_SUBMIT -> Optional.of(SearchRequest.class);
      case DATASET_VERSION_ADD -> Optional.of(VersionRequest.class);
      case UPLOAD_PUBLISH -> Optional.of(PublishRequest.class);
      case UPLOAD_CHANGE -> Optional.of(UploadChange.class);
      case MODEL_THRESHOLD -> Optional.of(Threshold.class);
      case MODEL_PREDICT, MODEL_SIMILAR, MODEL_EXPLANATION, MODEL_ACTIVATIONS ->
          Optional.of(ItemRequest.class);
      case MODEL_PREDICTIONS -> Optional.of(ItemsRequest.class);
      case TOKEN_CREATE -> Optional.of(TokenRequest.class);
      case PERSON_SET -> Optional.of(PersonRequest.class);
      default -> Optional.empty();
    };
  }

  /**
   * The type of the JSON of a successful answer; for the log stream, of an unnamed event. Empty for
   * a route that answers with a file or without a body.
   */
  public static Optional<Class<?>> answer(Route route) {
    return switch (route) {
      case SEND_TASK -> Optional.of(SubmitAnswer.class);
      case LOG_STREAM -> Optional.of(LogLine.class);
      case KAFKA_STATUS -> Optional.of(KafkaStatus.class);
      case TEST_PRODUCER, SEND_TEST_RECORD -> Optional.of(TestRecord.class);
      case STORE_MNIST, DATASET_STORE_MNIST, DATASET_ADD, UPLOAD_PUBLISH ->
          Optional.of(StoreAnswer.class);
      case WARM_CACHE, DATASET_WARM -> Optional.of(WarmAnswer.class);
      case HEALTH -> Optional.of(Health.class);
      case STATUS -> Optional.of(WorkerView.class);
      case CLUSTER -> Optional.of(ClusterView.class);
      case CLUSTER_AUDIT -> Optional.of(AuditReport.class);
      case LEFTOVERS, LEFTOVERS_PRUNE -> Optional.of(Leftovers.class);
      case LEFTOVERS_RECOVER -> Optional.of(RecoveryReport.class);
      case CLUSTER_EVENTS -> Optional.of(EventList.class);
      case CLUSTER_LOAD -> Optional.of(LoadHistory.class);
      case STORAGE, STORAGE_FREE -> Optional.of(StorageReport.class);
      case COMPUTERS -> Optional.of(ComputerList.class);
      case RUN_TIMELINE -> Optional.of(RunTimeline.class);
      case WORKERS -> Optional.of(WorkerList.class);
      case KAFKA_CLIENT -> Optional.of(KafkaClientSettings.class);
      case NETWORK_PREVIEW, CLONE_PREVIEW -> Optional.of(NetworkPreview.class);
      case RUNS -> Optional.of(RunList.class);
      case RUN,
          RUN_ANNOTATE,
          RUN_PAUSE,
          RUN_RESUME,
          RUN_CANCEL,
          RUN_STOP,
          RUN_STEER,
          RUN_PRIORITY,
          RUN_RETRY,
          RUN_CONTINUE,
          RUN_CLONE ->
          Optional.of(RunView.class);
      case SCRIPT_BEGIN, SCRIPT_TRAINING, SCRIPT_END -> Optional.of(RunView.class);
      case SCRIPT_ARCHIVE, SCRIPT_ARCHIVE_STORE -> Optional.of(ScriptArchive.class);
      case SCRIPT_BATCHES -> Optional.of(ScriptReceipt.class);
      case SCRIPT_RANKS -> Optional.of(RankReport.Answer.class);
      case RUN_SERIES -> Optional.of(RunSeries.class);
      case SERIES -> Optional.of(SeriesPage.class);
      case RUN_MEDIA -> Optional.of(RunMedia.class);
      case RUN_MEDIA_STEP -> Optional.of(ScriptMediaList.class);
      case SCRIPT_FILE_STORE -> Optional.of(ScriptFile.class);
      case RUN_METRICS -> Optional.of(MetricHistory.class);
      case RUN_NETWORK -> Optional.of(RunNetwork.class);
      case RUN_CHANGES -> Optional.of(RunChanges.class);
      case RUN_LOGS -> Optional.of(LogHistory.class);
      case SEARCHES -> Optional.of(SearchList.class);
      case SEARCH, SEARCH_SUBMIT, SEARCH_PAUSE, SEARCH_RESUME, SEARCH_CANCEL ->
          Optional.of(SearchView.class);
      case DATASET_VERSION_ADD -> Optional.of(VersionAnswer.class);
      case DATASETS, DATASET_VERSIONS -> Optional.of(DatasetList.class);
      case DATASET -> Optional.of(DatasetView.class);
      case DATASET_CHUNKS -> Optional.of(ChunkMap.class);
      case DATASET_SAMPLES, MODEL_TEST_ITEMS -> Optional.of(SampleList.class);
      case DATASET_ITEMS -> Optional.of(ItemList.class);
      case DATASET_DEFAULTS -> Optional.of(DatasetDefaultsView.class);
      case UPLOADS -> Optional.of(UploadList.class);
      case UPLOAD_STAGE, UPLOAD, UPLOAD_CHANGE -> Optional.of(StagedUpload.class);
      case MODELS -> Optional.of(ModelList.class);
      case MODEL, MODEL_LABEL, MODEL_UNLABEL, MODEL_THRESHOLD -> Optional.of(ModelView.class);
      case MODEL_PREDICT -> Optional.of(Prediction.class);
      case MODEL_ASSESSMENT -> Optional.of(Assessment.class);
      case MODEL_IMPROVEMENT -> Optional.of(Improvement.class);
      case MODEL_SIMILAR -> Optional.of(SimilarPictures.class);
      case MODEL_CLIP -> Optional.of(HeardClip.class);
      case MODEL_EXPLANATION -> Optional.of(Explanation.class);
      case MODEL_ACTIVATIONS, MODEL_FILTERS -> Optional.of(LayerImages.class);
      case MODEL_INPUTS -> Optional.of(ModelInputs.class);
      case MODEL_PREDICTIONS -> Optional.of(PredictionList.class);
      case ENCODERS -> Optional.of(EncoderList.class);
      case ENCODER, ENCODER_FETCH, ENCODER_CANCEL, ENCODER_FILE_STORE ->
          Optional.of(EncoderView.class);
      case IMPORT -> Optional.of(ImportAnswer.class);
      case TOKENS -> Optional.of(TokenList.class);
      case TOKEN_CREATE -> Optional.of(NewToken.class);
      case MY_RIGHTS -> Optional.of(Rights.class);
      case ME, PERSON_SET -> Optional.of(Person.class);
      case PEOPLE -> Optional.of(PersonList.class);
      case PERSON_TOKEN_CREATE -> Optional.of(PersonToken.class);
      case METRICS,
          DOCS,
          OPENAPI,
          WORKER_EXITED,
          TASK_CHECK,
          RUN_REMOVE,
          RUN_REPORT,
          SEARCH_REMOVE,
          DATASET_REMOVE,
          UPLOAD_DISCARD,
          MODEL_CONTENT,
          MODEL_ONNX,
          MODEL_REMOVE,
          ENCODER_FILE,
          HUB,
          SCRIPT_FILE,
          SCRIPT_FILE_REMOVE,
          TOKEN_REVOKE,
          PERSON_REMOVE,
          EXPORT ->
          Optional.empty();
    };
  }
}
