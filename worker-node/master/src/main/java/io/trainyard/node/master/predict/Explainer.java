package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.internal.label.ModelFeature;
import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.kind.StoredItem;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.explain.Evidence;
import io.trainyard.engine.explain.Occlusion;
import io.trainyard.engine.explain.PictureOcclusion;
import io.trainyard.engine.explain.WordOcclusion;
import io.trainyard.engine.model.ModelProvenance;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the parts of an item that decide an answer. A client may ask for one step after the other,
 * to show progress or to give up, so the outputs for the latest items are kept. Blocking;
 * thread-safe.
 */
final class Explainer {
  /** One thread computes this in about six seconds. */
  private static final double MAX_GIGAFLOPS = 300;

  private static final double GIGAFLOPS_OF_STEP = 50;
  private static final int MIN_PARTS = 24;
  private static final int MAX_PARTS = 400;

  /** With fewer, preparing the item for each step would take too much of the time. */
  private static final int MIN_PARTS_OF_STEP = 6;

  private static final int KEPT_ITEMS = 4;

  /** The outputs for the whole item, followed by those for each of its first parts. */
  private final Map<Key, List<float[]>> kept = new LinkedHashMap<>();

  /** A buffer, unlike an array, is compared by its content. */
  private record Key(String blobId, FloatBuffer numbers, List<String> texts) {}

  Explanation explain(
      StoredNetworks networks,
      OpenModel model,
      PreparedItem item,
      @Nullable String label,
      int wantedStep)
      throws IOException {
    LabelType type = model.provenance().label();
    ModelFeature.HEAT_MAP.require(type.kind());
    double gigaflops = gigaflops(model, item.content());
    Occlusion occlusion = occlusion(model.provenance(), item.content(), gigaflops);
    int ofStep =
        (int) Math.max(MIN_PARTS_OF_STEP, Math.min(MAX_PARTS, GIGAFLOPS_OF_STEP / gigaflops));
    int steps = 1 + Math.max(0, occlusion.parts() - 1) / ofStep;
    int step = Math.min(wantedStep, steps);
    float[] whole = outputs(networks, model, item.content(), occlusion, 1).get(0);
    Evidence evidence = new Evidence(model.provenance(), output(model, item, whole, label));
    List<float[]> outputs = List.of(whole);
    // The occluded pictures of all steps together could take 50 MB.
    for (int next = 1; next <= step; next++) {
      int count = 1 + Math.min(occlusion.parts(), next * ofStep);
      outputs = outputs(networks, model, item.content(), occlusion, count);
    }
    double[] effects = evidence.effects(whole, outputs.subList(1, outputs.size()));
    int strongest =
        IntStream.range(0, effects.length)
            .boxed()
            .max(Comparator.comparingDouble(part -> Math.abs(effects[part])))
            .orElse(-1);
    return new Explanation(
        type.names().stream().skip(evidence.output()).findFirst().orElse(null),
        evidence.value(whole),
        evidence.value(outputs.get(1 + strongest)),
        Evidence.isFlat(effects),
        step,
        steps,
        occlusion instanceof PictureOcclusion picture
            ? new Explanation.HeatMap(png(model.provenance(), item.content()), picture.map(effects))
            : null,
        occlusion instanceof WordOcclusion words
            ? texts(model.provenance(), words, effects)
            : List.of());
  }

  /** Estimates the work of one prediction. */
  private static double gigaflops(OpenModel model, ItemContent item) {
    ModelProvenance trained = model.provenance();
    // An embedding estimates its work for texts of the mean length.
    double length =
        (1.0
                + item.texts().stream()
                    .mapToInt(text -> text.getBytes(StandardCharsets.UTF_8).length)
                    .sum())
            / (1.0 + columns(trained).stream().mapToInt(TextColumn::meanBytes).sum());
    return 2e-9 * trained.networkCount() * trained.layout().description().multiplyAdds()
        + length * model.embedding().map(Embedding::gigaflopsPerItem).orElse(0.0);
  }

  private static Occlusion occlusion(ModelProvenance model, ItemContent item, double gigaflops) {
    int maxParts = (int) Math.max(MIN_PARTS, Math.min(MAX_PARTS, MAX_GIGAFLOPS / gigaflops));
    ItemShape shape = new ItemShape(model.itemShape());
    if (model.kind().offers(Encoder.Input.PICTURES, shape)) {
      return new PictureOcclusion(shape, item.numbers(), maxParts);
    } else if (!item.texts().isEmpty()) {
      return new WordOcclusion(item, maxParts);
    }
    throw new TrainyardException(
        ErrorCode.INVALID_REQUEST,
        "Only models of pictures or texts can show which parts of an item decide.");
  }

  private static int output(
      OpenModel model, PreparedItem item, float[] whole, @Nullable String label) {
    ItemPrediction answer =
        Answers.of(model, "1", item, new StoredNetworks.Answer(whole, null), whole.length, null);
    if (answer.error() != null) {
      throw new TrainyardException(ErrorCode.INVALID_ITEM, answer.error());
    }
    if (label == null && answer.number() != null) {
      return 0;
    }
    return answer.classes().stream()
        .filter(known -> label == null || known.label().equals(label))
        .findFirst()
        .orElseThrow(() ->
            TrainyardException.ofField(
                ErrorCode.INVALID_REQUEST,
                "label",
                "The model has no class or tag with this name."))
        .index();
  }

  /** Computes what is missing in small batches, between which other predictions take their turn. */
  private List<float[]> outputs(
      StoredNetworks networks, OpenModel model, ItemContent item, Occlusion occlusion, int count) {
    Key key = new Key(model.file().blobId(), FloatBuffer.wrap(item.numbers()), item.texts());
    List<float[]> outputs = new ArrayList<>(find(key));
    while (outputs.size() < count) {
      List<ItemContent> batch =
          IntStream.range(outputs.size(), Math.min(count, outputs.size() + model.batchSize()))
              .mapToObj(i -> i == 0 ? item : occlusion.without(i - 1))
              .toList();
      outputs.addAll(List.of(networks.classify(model, networks.networkInputs(model, batch))));
    }
    keep(key, outputs);
    return outputs.subList(0, count);
  }

  private synchronized List<float[]> find(Key key) {
    return kept.getOrDefault(key, List.of());
  }

  private synchronized void keep(Key key, List<float[]> outputs) {
    kept.remove(key);
    kept.put(key, outputs);
    if (kept.size() > KEPT_ITEMS) {
      kept.remove(kept.keySet().iterator().next());
    }
  }

  private static String png(ModelProvenance model, ItemContent item) throws IOException {
    ByteBuffer pixels = ByteBuffer.allocate(item.numbers().length);
    for (float number : item.numbers()) {
      pixels.put((byte) Math.round(255 * number));
    }
    StoredItem stored = new StoredItem(new ItemShape(model.itemShape()), pixels.flip(), List.of());
    Preparation preparation =
        DataKinds.orPlain(model.preparation(), model.itemShape(), model.labels());
    return Objects.requireNonNull(
        DataKinds.of(preparation).sample("", stored, SampleList.ASKED_PICTURE_SIDE).png());
  }

  private static List<Explanation.Text> texts(
      ModelProvenance model, WordOcclusion words, double[] effects) {
    List<TextColumn> columns = columns(model);
    return IntStream.range(0, columns.size())
        .mapToObj(i -> new Explanation.Text(columns.get(i).name(), words.words(i, effects)))
        .toList();
  }

  private static List<TextColumn> columns(ModelProvenance model) {
    return model.preparation() == null ? List.of() : model.preparation().texts();
  }
}
