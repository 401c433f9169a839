package io.trainyard.node.master.weights;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.contract.encoder.EncoderView.State;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.node.master.assignment.WeightsReadiness;
import io.trainyard.node.master.weights.WeightsFetch.Cause;
import io.trainyard.node.master.weights.WeightsFetch.Status;
import io.trainyard.node.service.Encoders;
import io.trainyard.node.weights.LocalWeights;
import io.trainyard.node.weights.WeightsFolder;
import io.trainyard.node.weights.WeightsStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The master's side of the weights: only it fetches them. Blocking; thread-safe. */
public final class WeightsService implements Encoders {
  private final Function<Encoder, List<WeightsFile>> files;
  private final WeightsFinder finder;
  private final WeightsStore store;
  private final WeightsFetches fetches;
  private final HubProbes probes;

  /**
   * @param files the files of each encoder
   * @param background has a thread for each encoder
   */
  public WeightsService(
      Function<Encoder, List<WeightsFile>> files,
      WeightsFinder finder,
      WeightsStore store,
      Executor background,
      LongSupplier nanoTime) {
    this.files = files;
    this.finder = finder;
    this.store = store;
    this.probes = new HubProbes(finder, nanoTime);
    this.fetches =
        new WeightsFetches(
            files, encoder -> new WeightsFetch(encoder, finder, store, nanoTime), background);
  }

  public WeightsReadiness readiness() {
    return fetches;
  }

  @Override
  public List<EncoderView> list() {
    return Stream.of(Encoder.values()).map(this::find).toList();
  }

  @Override
  public EncoderView find(Encoder encoder) {
    Status status = fetches.latest(encoder).map(WeightsFetch::status).orElse(null);
    if (status instanceof Status.Working working) {
      return EncoderView.of(encoder, working.state(), working.doneBytes(), null)
          .withRetry(working.retry());
    }
    if (missingFiles(encoder).isEmpty()) {
      return EncoderView.of(encoder, State.STORED, encoder.bytes(), null);
    }
    if (status instanceof Status.Failed failed) {
      return EncoderView.of(encoder, State.FAILED, 0, failed.sentence());
    }
    return EncoderView.of(
        encoder, status instanceof Status.Checking ? State.DOWNLOADING : State.MISSING, 0, null);
  }

  private List<WeightsFile> missingFiles(Encoder encoder) {
    return files.apply(encoder).stream().filter(file -> !store.has(file)).toList();
  }

  @Override
  public EncoderView fetch(Encoder encoder) {
    fetches.start(encoder);
    return find(encoder);
  }

  @Override
  public EncoderView cancel(Encoder encoder) {
    fetches.latest(encoder).ifPresent(WeightsFetch::cancel);
    return find(encoder);
  }

  @Override
  public Optional<String> whyUnavailable(Encoder encoder) {
    EncoderView.State state = find(encoder).state();
    if (state == State.STORED || state.isFetching()) {
      return Optional.empty();
    }
    return probes.whyNoWay(encoder, missingFiles(encoder), fetches.latest(encoder));
  }

  @Override
  public void store(WeightsFile file, Path content) throws IOException {
    if (!WeightsFolder.matches(file, content)) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST,
          "This is not the original %s of %s: it has a wrong size or checksum."
              .formatted(file.name(), file.repository()));
    }
    if (!store.has(file)) {
      try {
        finder.requireRoom(List.of(file));
      } catch (WeightsUnavailableException e) {
        throw new TrainyardException(
            ErrorCode.INSUFFICIENT_STORAGE,
            "The weights cannot be stored: " + e.getMessage() + ".",
            e);
      }
      store.put(file, content, bytes -> {});
      store.markUploaded(file);
    }
    // Queued runs would otherwise fail with a fetch that ended before the files came.
    Stream.of(Encoder.values())
        .filter(encoder -> fetches.latest(encoder).isPresent() && missingFiles(encoder).isEmpty())
        .forEach(fetches::start);
  }

  @Override
  public void copyTo(WeightsFile file, OutputStream out) throws IOException {
    if (!store.copyTo(file, out)) {
      throw LocalWeights.notStored(file);
    }
  }

  /**
   * A source for the master's own use. If a file is missing, it starts a fetch and throws
   * NOT_READY, with the progress or with why the weights cannot be had.
   */
  public WeightsSource fetchingWhatLacks(WeightsSource local) {
    return file -> {
      for (Encoder encoder : Encoder.values()) {
        if (files.apply(encoder).contains(file) && !store.has(file)) {
          throw new TrainyardException(
              ErrorCode.NOT_READY,
              recentFailure(encoder)
                  .or(() -> whyUnavailable(encoder))
                  .orElseGet(() -> startFetch(encoder)));
        }
      }
      return local.path(file);
    };
  }

  private Optional<String> recentFailure(Encoder encoder) {
    return fetches
        .latest(encoder)
        .flatMap(fetch -> fetch.failureWithin(HubProbes.ANSWER_LIFETIME))
        .filter(failed -> failed.cause() == Cause.UNAVAILABLE)
        .map(Status.Failed::sentence);
  }

  private String startFetch(Encoder encoder) {
    EncoderView view = fetch(encoder);
    return "The master is fetching the weights of %s (%d of %d MB); try again in a moment."
        .formatted(view.name(), view.doneBytes() / 1_000_000, view.bytes() / 1_000_000);
  }
}
