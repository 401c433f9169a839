package io.trainyard.node.master;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.Storing;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.node.master.assignment.DatasetReadiness;
import io.trainyard.node.run.StateExplanation;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.MnistSourceChoice;
import io.trainyard.node.time.MonotonicTimer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks up datasets in the background and remembers the answers for a short time. Stores MNIST when
 * the first run needs it. Never blocks; safe for use by any thread.
 */
public final class BackgroundDatasetLookup implements DatasetReadiness {
  private static final Logger LOG = LoggerFactory.getLogger(BackgroundDatasetLookup.class);
  private static final long MEGA = 1_000_000;
  private static final Duration MISSING_LIFETIME = Duration.ofSeconds(30);

  /** This is short, because a stored dataset may be removed. */
  private static final Duration FOUND_LIFETIME = Duration.ofSeconds(5);

  private final Datasets datasets;
  private final Executor background;
  private final MonotonicTimer timer;
  private final Map<String, CachedAnswer> answers = new ConcurrentHashMap<>();
  private final Map<String, List<String>> earlier = new ConcurrentHashMap<>();

  private record CachedAnswer(Answer answer, long since) {}

  /** {@code background} runs look-ups and ingests, which block. */
  public BackgroundDatasetLookup(Datasets datasets, Executor background, MonotonicTimer timer) {
    this.datasets = datasets;
    this.background = background;
    this.timer = timer;
  }

  @Override
  public Answer lookUp(String ref) {
    CachedAnswer known = answers.get(ref);
    if (known != null && known.answer() instanceof Answer.Pending pending) {
      return storing(ref)
          .<Answer>map(storing -> new Answer.Pending(withProgress(pending.reason(), storing)))
          .orElse(pending);
    }
    if (known != null && !isStale(known)) {
      return known.answer();
    }
    Answer pending =
        known != null && known.answer() instanceof Answer.Ready
            ? new Answer.Confirming()
            : new Answer.Pending(StateExplanation.of(ReasonCode.DATASET_LOOKUP, ref));
    remember(ref, pending);
    background.execute(() -> lookUpNow(ref));
    return pending;
  }

  @Override
  public List<String> earlierVersions(String datasetId) {
    return earlier.getOrDefault(datasetId, List.of());
  }

  private Optional<Storing> storing(String ref) {
    return datasets.storing().stream().filter(storing -> storing.name().equals(ref)).findFirst();
  }

  private static StateExplanation withProgress(StateExplanation reason, Storing storing) {
    String name = storing.name();
    CodedReason coded =
        switch (storing.step()) {
          case READING -> CodedReason.of(ReasonCode.DATASET_READING, name);
          case FETCHING ->
              CodedReason.of(
                  ReasonCode.DATASET_DOWNLOADING,
                  name,
                  storing.done() / MEGA,
                  storing.total() / MEGA);
          case STORING ->
              CodedReason.of(ReasonCode.DATASET_STORING, name, storing.done(), storing.total());
        };
    return new StateExplanation(reason.sentence() + " (" + storing.words() + ")", coded);
  }

  private boolean isStale(CachedAnswer known) {
    long age = timer.nanoTime() - known.since();
    if (known.answer() instanceof Answer.Missing) {
      return age > MISSING_LIFETIME.toNanos();
    }
    return known.answer() instanceof Answer.Ready && age > FOUND_LIFETIME.toNanos();
  }

  private void lookUpNow(String ref) {
    try {
      DatasetView found = datasets.find(ref);
      List<DatasetView> versions = found.version() == null ? List.of() : datasets.versions(ref);
      List<String> ids = versions.stream().map(DatasetView::id).toList();
      for (int at = 0; at < ids.size(); at++) {
        earlier.put(ids.get(at), ids.subList(at + 1, ids.size()));
      }
      remember(ref, new Answer.Ready(found.id(), found.name().equals(ref) ? versions : List.of()));
    } catch (TrainyardException e) {
      if (isAbsent(e) && ref.equals(TaskRequest.DEFAULT_DATASET)) {
        storeMnist(ref);
      } else {
        rememberMissing(ref, e);
      }
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("The dataset {} could not be looked up", ref);
      rememberMissing(ref, e);
    }
  }

  /** If Cassandra is unavailable, MNIST may exist. Storing it again changes nothing. */
  private static boolean isAbsent(TrainyardException e) {
    return e.code() == ErrorCode.DATASET_NOT_FOUND || e.code() == ErrorCode.CASSANDRA_UNAVAILABLE;
  }

  private void storeMnist(String ref) {
    CodedReason reading = CodedReason.of(ReasonCode.DATASET_READING, ref);
    remember(
        ref,
        new Answer.Pending(
            new StateExplanation("waits for MNIST, which the master is storing", reading)));
    try {
      remember(ref, new Answer.Ready(datasets.storeMnist(MnistSourceChoice.AUTO).id(), List.of()));
    } catch (RuntimeException e) {
      LOG.atWarn().log("MNIST could not be stored: {}", e.getMessage());
      rememberMissing(ref, e);
    }
  }

  private void rememberMissing(String ref, RuntimeException why) {
    String message = String.valueOf(why.getMessage());
    remember(
        ref,
        new Answer.Missing(
            new StateExplanation(
                "waits for dataset " + ref + ": " + message, coded(ref, why, message))));
  }

  private static CodedReason coded(String ref, RuntimeException why, String message) {
    ErrorCode code = why instanceof TrainyardException known ? known.code() : ErrorCode.INTERNAL;
    return switch (code) {
      case DATASET_NOT_FOUND -> CodedReason.of(ReasonCode.DATASET_MISSING, ref);
      case CASSANDRA_UNAVAILABLE -> CodedReason.of(ReasonCode.DATASET_STORE_DOWN, ref);
      case MNIST_UNAVAILABLE -> CodedReason.of(ReasonCode.MNIST_MISSING, message);
      default -> CodedReason.of(ReasonCode.DATASET_UNAVAILABLE, ref, message);
    };
  }

  private void remember(String ref, Answer answer) {
    answers.put(ref, new CachedAnswer(answer, timer.nanoTime()));
  }
}
