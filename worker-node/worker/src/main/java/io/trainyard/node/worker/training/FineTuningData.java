package io.trainyard.node.worker.training;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.ItemFile;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.TemporaryFiles;
import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.encoder.TextEmbedding.CutTexts;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.tuning.FinalItems;
import io.trainyard.engine.tuning.TunableEncoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the owner or a helper of a fine-tuning has opened: the items on its disk, and the encoder.
 * Not thread-safe.
 */
record FineTuningData(ItemFile items, TunableEncoder encoder, int batchSize)
    implements AutoCloseable {
  static void requireSuitableWorker(
      ModelProvenance run,
      DatasetManifest manifest,
      EngineTrainingBackend.TrainingResources resources,
      boolean endsRun)
      throws IOException {
    UnsuitableWorkerException.checkFastPath(
        TunableEncoder.isAvailable(), resources.workerId(), endsRun);
    UnsuitableWorkerException.checkDisk(
        resources.data().temporaryFiles(),
        TunableEncoder.diskBytes(encoderOf(run), manifest),
        resources.workerId(),
        endsRun);
  }

  /**
   * Copies the items to this worker's disk and loads the encoder. The keep-alive may throw to stop
   * that.
   */
  static FineTuningData open(
      ModelProvenance run,
      EngineTrainingBackend.TrainingResources resources,
      List<Split> splits,
      Function<Split, ChunkSource> chunks,
      Runnable keepAlive)
      throws IOException {
    TemporaryFiles files = resources.data().temporaryFiles();
    List<Integer> units =
        new ArrayList<>(run.hyperparameters().get(HyperparameterCatalog.UNITS, run.model()));
    units.add(run.layout().target().outputSize());
    ItemFile items = new ItemFile(files.create(0));
    try {
      for (Split split : splits) {
        items.add(split, chunks.apply(split), keepAlive);
      }
      return new FineTuningData(
          items,
          new TunableEncoder(encoderOf(run), units, resources.weights(), items::content, files),
          run.hyperparameters().batchSize());
    } catch (IOException | RuntimeException e) {
      items.close();
      throw e;
    }
  }

  private static SplitEncoder encoderOf(ModelProvenance run) {
    return run.embedding().flatMap(SplitEncoder::of).orElseThrow();
  }

  /**
   * Returns the items as their positions in the item file, from which the encoder reads their
   * content.
   */
  SplitData positions(Split split) {
    return items.view(split, items.items(split), batchSize, position -> new float[] {position});
  }

  /** Returns a finding if some texts are longer than the encoder can read. */
  Optional<Finding> cutTexts(ModelProvenance run, WeightsSource weights, Runnable keepAlive)
      throws IOException {
    Encoder used = encoderOf(run).encoder();
    if (used.input() != Encoder.Input.TEXTS) {
      return Optional.empty();
    }
    Iterator<String> texts =
        IntStream.range(0, Stream.of(Split.values()).mapToInt(items::items).sum())
            .peek(position -> keepAlive.run())
            .mapToObj(items::content)
            .flatMap(item -> item.texts().stream())
            .iterator();
    CutTexts found = CutTexts.count(used, weights, texts);
    return found.cut() == 0
        ? Optional.empty()
        : Optional.of(
            FindingCode.TEXTS_CUT.with(
                Remedy.none(), found.cut(), found.texts(), found.maxTokens()));
  }

  FinalItems finalItems(ModelProvenance run) {
    return FinalItems.of(encoder, items, run.classes());
  }

  /** Returns the embeddings of the first items, computed with the encoder's current parameters. */
  SplitData embeddings(Split split, int maxItems, Runnable keepAlive) {
    int count = Math.min(maxItems, items.items(split));
    int end = items.start(split) + count;
    for (int first = items.start(split); first < end; first += TunableEncoder.ITEMS_AT_ONCE) {
      encoder.evaluate(IntStream.range(first, end).limit(TunableEncoder.ITEMS_AT_ONCE).toArray());
      keepAlive.run();
    }
    return items.view(split, count, batchSize, encoder::features);
  }

  @Override
  public void close() {
    try (items) {
      encoder.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
