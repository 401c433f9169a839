package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.kind.InferenceModel;
import io.trainyard.engine.model.HeapModel;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.PredictingModel;
import io.trainyard.engine.novelty.NoveltyDetector;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Loads the networks of stored models and runs them. Those that need native libraries run one at a
 * time, and the first such network loads them. Blocking; safe for use by any thread.
 */
final class StoredNetworks {
  /** This limits each request to 8 MB. */
  private static final int MAX_ENCODED_NUMBERS = 2_000_000;

  private final StoredModelLoader loader;
  private final LoadedEncoder encoder;
  private final Executor nativeThread;
  private final ModelCache cache = new ModelCache();

  /**
   * @param nativeThread the only thread that uses the native libraries, which keep much memory for
   *     each thread
   */
  StoredNetworks(StoredModelLoader loader, LoadedEncoder encoder, Executor nativeThread) {
    this.loader = loader;
    this.encoder = encoder;
    this.nativeThread = nativeThread;
  }

  /**
   * Loads a model unless it is in memory. A run may replace its checkpoint meanwhile, so this tries
   * the newest one again.
   */
  OpenModel open(Supplier<ModelFileReference> newest) {
    ModelFileReference file = newest.get();
    PredictingModel known = cache.find(file.blobId());
    if (known != null) {
      return opened(file, known, true);
    }
    return onNativeThread(() -> {
      Optional<OpenModel> found = tryOpen(file);
      return found.isPresent()
          ? found.get()
          : tryOpen(newest.get()).orElseThrow(() -> ModelFileReference.missingFile(file.run()));
    });
  }

  /** What a model says about an item; {@code judgement} is null if it has no such test. */
  @SuppressWarnings("ArrayRecordComponent")
  record Answer(float[] numbers, NoveltyDetector.@Nullable Novelty judgement) {}

  List<Answer> predict(OpenModel model, List<ItemContent> items) {
    List<float[]> inputs = networkInputs(model, items);
    float[][] answers = classify(model, inputs);
    NoveltyDetector test = model.familiarity();
    List<InputColumn> columns = model.provenance().kind().columns();
    return ParallelItems.map(
        answers.length,
        i -> new Answer(answers[i], test == null ? null : test.check(inputs.get(i), columns)));
  }

  List<float[]> networkInputs(OpenModel model, List<ItemContent> items) {
    return model
        .embedding()
        .map(embedding -> encoder.embed(embedding, items))
        .orElseGet(() -> items.stream().map(ItemContent::numbers).toList());
  }

  float[] embed(Embedding embedding, ItemContent item) {
    return encoder.embed(embedding, List.of(item)).get(0);
  }

  /** The model with its network, and with the pretrained forecaster if it has one. */
  InferenceModel inUse(OpenModel model) {
    return new InferenceModel(
        model.provenance().hyperparameters(), inputs -> classify(model, inputs), encoder::forecast);
  }

  /** Returns the model's answer for the numbers that the network receives. */
  float[][] classify(OpenModel model, List<float[]> items) {
    return use(model, loaded -> loaded.predict(items));
  }

  /** Works with the model's networks on a thread that may use them. */
  <T> T use(OpenModel model, Function<PredictingModel, T> work) {
    if (model.inHeap() != null) {
      return work.apply(model.inHeap());
    }
    return onNativeThread(() ->
        // Predictions with other models may have removed it from memory.
        work.apply(
            load(model.file())
                .orElseThrow(() -> ModelFileReference.missingFile(model.file().run()))));
  }

  private Optional<OpenModel> tryOpen(ModelFileReference file) throws IOException {
    boolean cached = cache.find(file.blobId()) != null;
    return load(file).map(model -> opened(file, model, cached));
  }

  private static OpenModel opened(ModelFileReference file, PredictingModel model, boolean cached) {
    return new OpenModel(
        file,
        model.provenance(),
        model.familiarity(),
        batchSize(model),
        cached,
        model instanceof HeapModel heap ? heap : null,
        model.adapters());
  }

  /** The items of a batch are on the heap, and much larger than their embeddings. */
  private static int batchSize(PredictingModel model) {
    ModelProvenance provenance = model.provenance();
    int fitting = Math.max(1, MAX_ENCODED_NUMBERS / new ItemShape(provenance.itemShape()).size());
    return provenance
        .embedding()
        // A job of a detector can be one picture, which would leave all threads but one idle.
        .map(embedding -> Math.max(embedding.itemsPerJob(), ComputeThreads.shared().limit()))
        .map(wanted -> Math.min(fitting, wanted))
        .orElseGet(model::batchSize);
  }

  private Optional<PredictingModel> load(ModelFileReference file) throws IOException {
    PredictingModel known = cache.find(file.blobId());
    if (known != null) {
      return Optional.of(known);
    }
    Optional<PredictingModel> fresh = loader.load(file, cache::evictFor);
    fresh.ifPresent(model -> cache.add(file.blobId(), model));
    return fresh;
  }

  private <T> T onNativeThread(Callable<T> work) {
    return PredictionThread.call(nativeThread, work, cache::clear);
  }
}
