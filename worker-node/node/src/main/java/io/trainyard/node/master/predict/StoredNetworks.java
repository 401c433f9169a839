package io.trainyard.node.master.predict;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.ItemContent;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.runtime.NativesMissingException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * Loads the networks of stored models and runs them, one at a time. The maths library is loaded
 * with the first one. Blocking; safe for use by any thread.
 */
final class StoredNetworks {
  private final StoredModelLoader loader;
  private final Executor mathsThread;
  private final ModelCache cache = new ModelCache();

  /**
   * Creates the object.
   *
   * @param mathsThread the only thread that uses the maths library, which keeps much memory for
   *     each thread
   */
  StoredNetworks(StoredModelLoader loader, Executor mathsThread) {
    this.loader = loader;
    this.mathsThread = mathsThread;
  }

  /**
   * Loads a model unless it is in memory. A run may replace its checkpoint meanwhile, so this tries
   * the newest one again.
   */
  OpenModel open(Supplier<ModelFileReference> newest) {
    return onMathsThread(
        () -> {
          ModelFileReference file = newest.get();
          Optional<OpenModel> found = tryOpen(file);
          return found.isPresent()
              ? found.get()
              : tryOpen(newest.get()).orElseThrow(() -> missing(file));
        });
  }

  /** Returns the probability of each class for each item. */
  float[][] predict(OpenModel model, List<ItemContent> items) {
    return classify(model, items.stream().map(ItemContent::numbers).toList());
  }

  /** The same for the numbers that the network receives. */
  float[][] classify(OpenModel model, List<float[]> items) {
    return onMathsThread(
        () ->
            // Predictions with other models may have removed it from memory.
            load(model.file()).orElseThrow(() -> missing(model.file())).predictNumbers(items));
  }

  private Optional<OpenModel> tryOpen(ModelFileReference file) throws IOException {
    boolean cached = cache.find(file.blobId()) != null;
    return load(file)
        .map(model -> new OpenModel(file, model.provenance(), model.batchSize(), cached));
  }

  private Optional<TrainedModel> load(ModelFileReference file) throws IOException {
    TrainedModel known = cache.find(file.blobId());
    if (known != null) {
      return Optional.of(known);
    }
    cache.evictFor(file.bytes() / StoredModelLoader.BYTES_PER_PARAMETER);
    Optional<TrainedModel> fresh = loader.load(file);
    fresh.ifPresent(model -> cache.add(file.blobId(), model));
    return fresh;
  }

  private static TrainyardException missing(ModelFileReference file) {
    return new TrainyardException(
        ErrorCode.MODEL_NOT_FOUND,
        "The file of run " + file.run().id() + "'s model does not exist any more.");
  }

  private <T> T onMathsThread(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(() -> withWordedFailures(work));
    mathsThread.execute(task);
    try {
      return task.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrainyardException(ErrorCode.NOT_READY, "The master is stopping.", e);
    }
  }

  private <T> T withWordedFailures(Callable<T> work) throws Exception {
    try {
      return work.call();
    } catch (OutOfMemoryError e) {
      // Thrown by ND4J for arrays outside the heap. The process itself has enough memory.
      cache.clear();
      throw new TrainyardException(
          ErrorCode.BUSY,
          "The master does not have enough memory for this model at the moment.",
          e);
    } catch (LinkageError e) {
      throw new NativesMissingException(e);
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INTERNAL, "The model could not be read: " + e.getMessage() + ".", e);
    }
  }
}
