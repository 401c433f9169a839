package io.trainyard.node.master.weights;

import io.trainyard.contract.encoder.DownloadRetry;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.master.weights.WeightsUnavailableException.Obstacle;
import io.trainyard.node.weights.WeightsStore;
import io.trainyard.system.download.Download;
import io.trainyard.system.download.DownloadException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt to bring the files of an encoder into the cluster. Thread-safe. */
final class WeightsFetch {
  private static final Logger LOG = LoggerFactory.getLogger(WeightsFetch.class);

  sealed interface Status {
    /** The fetch checks whether the files are stored already. */
    record Checking() implements Status {}

    /**
     * The state is DOWNLOADING or STORING.
     *
     * @param retry set between two tries of a download
     */
    record Working(EncoderView.State state, long doneBytes, @Nullable DownloadRetry retry)
        implements Status {}

    record Stored() implements Status {}

    record Failed(String sentence, Cause cause) implements Status {}
  }

  /** What has ended a fetch without the weights. */
  enum Cause {
    /** The master clearly cannot get the files from the hub, so other runs do without them. */
    NO_WAY,
    UNAVAILABLE,
    CANCELLED,
    /** Cassandra did not answer, or the master stops. Runs go on waiting. */
    OUTAGE
  }

  private final Encoder encoder;
  private final WeightsFinder finder;
  private final WeightsStore store;
  private final LongSupplier nanoTime;
  private Status status = new Status.Checking();
  private long changedAt;
  private @Nullable Thread thread;

  WeightsFetch(Encoder encoder, WeightsFinder finder, WeightsStore store, LongSupplier nanoTime) {
    this.encoder = encoder;
    this.finder = finder;
    this.store = store;
    this.nanoTime = nanoTime;
  }

  /** Returns the status, with the seconds that are left of a pause. */
  synchronized Status status() {
    if (status instanceof Status.Working working && working.retry() != null) {
      long left =
          working.retry().seconds()
              - Duration.ofNanos(nanoTime.getAsLong() - changedAt).toSeconds();
      return new Status.Working(
          working.state(),
          working.doneBytes(),
          left > 0 ? new DownloadRetry(working.retry().hubBusy(), left) : null);
    }
    return status;
  }

  synchronized Optional<Status.Failed> failureWithin(Duration time) {
    return status instanceof Status.Failed failed && !endedBefore(time)
        ? Optional.of(failed)
        : Optional.empty();
  }

  synchronized boolean hasEnded() {
    return status instanceof Status.Stored || status instanceof Status.Failed;
  }

  synchronized boolean endedBefore(Duration time) {
    return hasEnded() && nanoTime.getAsLong() - changedAt > time.toNanos();
  }

  /** Cancels the fetch unless it is storing, so that no partial blob stays in Cassandra. */
  synchronized void cancel() {
    if (hasEnded()
        || (status instanceof Status.Working working
            && working.state() == EncoderView.State.STORING)) {
      return;
    }
    update(
        new Status.Failed(
            "The download of the weights of " + encoder.key() + " was cancelled.",
            Cause.CANCELLED));
    if (thread != null) {
      thread.interrupt();
    }
  }

  /** Returns false if the fetch has ended. */
  private synchronized boolean update(Status next) {
    if (hasEnded()) {
      return false;
    }
    status = next;
    changedAt = nanoTime.getAsLong();
    return true;
  }

  private synchronized void runOn(@Nullable Thread current) {
    thread = current;
  }

  /** Does the work. Blocking. */
  void run(List<WeightsFile> files) {
    runOn(Thread.currentThread());
    try {
      fetch(files);
    } catch (WeightsUnavailableException e) {
      fail(e.sentence(encoder), e.obstacle() == Obstacle.NO_WAY ? Cause.NO_WAY : Cause.UNAVAILABLE);
    } catch (InterruptedException e) {
      fail("The master is stopping.", Cause.OUTAGE);
      Thread.currentThread().interrupt();
    } catch (TrainyardException e) {
      fail(
          "The weights of %s could not be stored: %s".formatted(encoder.key(), e.getMessage()),
          e.code().type() == ErrorType.EXTERNAL ? Cause.OUTAGE : Cause.UNAVAILABLE);
    } catch (RuntimeException | Error e) {
      // Runs would wait for ever for a fetch that has not ended.
      LOG.error("A fetch of weights failed unexpectedly", e);
      fail(
          "The weights of %s could not be fetched (%s).".formatted(encoder.key(), e),
          Cause.UNAVAILABLE);
    } finally {
      runOn(null);
      if (status() instanceof Status.Failed failed && failed.cause() == Cause.CANCELLED) {
        files.forEach(finder::deletePart);
      }
    }
  }

  private void fetch(List<WeightsFile> files)
      throws WeightsUnavailableException, InterruptedException {
    List<WeightsFile> missing = files.stream().filter(file -> !store.has(file)).toList();
    long storedBefore = bytesOf(files) - bytesOf(missing);
    if (!missing.isEmpty()) {
      finder.requireRoom(missing);
      Map<WeightsFile, Path> found = new LinkedHashMap<>();
      for (WeightsFile file : missing) {
        long before = storedBefore + bytesOf(found.keySet());
        report(EncoderView.State.DOWNLOADING, before);
        found.put(file, finder.find(file, progressAfter(before)));
      }
      storeAll(found, storedBefore);
      LOG.atInfo().log("The weights of {} are stored", encoder.key());
    }
    update(new Status.Stored());
  }

  private Download.Progress progressAfter(long before) {
    return new Download.Progress() {
      @Override
      public void received(long bytes, long of) {
        update(new Status.Working(EncoderView.State.DOWNLOADING, before + bytes, null));
      }

      @Override
      public void waiting(long bytes, Duration pause, DownloadException why) {
        DownloadRetry retry =
            new DownloadRetry(
                why.server() == DownloadException.Server.BUSY, pause.plusMillis(999).toSeconds());
        LOG.atInfo()
            .addKeyValue("seconds", retry.seconds())
            .log("The download of {} pauses: {}", encoder.key(), why.getMessage());
        update(new Status.Working(EncoderView.State.DOWNLOADING, before + bytes, retry));
      }
    };
  }

  private void storeAll(Map<WeightsFile, Path> files, long storedBefore)
      throws WeightsUnavailableException, InterruptedException {
    long done = storedBefore;
    for (Map.Entry<WeightsFile, Path> file : files.entrySet()) {
      long before = done;
      report(EncoderView.State.STORING, before);
      try {
        store.put(
            file.getKey(),
            // The user may have freed the space while the other files came.
            Files.exists(file.getValue())
                ? file.getValue()
                : finder.find(file.getKey(), progressAfter(before)),
            bytes -> update(new Status.Working(EncoderView.State.STORING, before + bytes, null)));
      } catch (IOException e) {
        throw WeightsFinder.unreadable(e);
      }
      if (store.inPlace(file.getKey()).isPresent()) {
        finder.deleteDownload(file.getKey());
      }
      done += file.getKey().bytes();
    }
  }

  private void report(EncoderView.State state, long doneBytes) throws InterruptedException {
    if (!update(new Status.Working(state, doneBytes, null))) {
      throw new InterruptedException("cancelled");
    }
  }

  private void fail(String sentence, Cause cause) {
    if (update(new Status.Failed(sentence, cause))) {
      LOG.atWarn().log("{}", sentence);
    }
  }

  private static long bytesOf(Collection<WeightsFile> files) {
    return files.stream().mapToLong(WeightsFile::bytes).sum();
  }
}
