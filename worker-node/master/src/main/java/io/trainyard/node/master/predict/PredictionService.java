package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.ModelFeature;
import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.HeardClip;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.LayerImages;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.contract.score.SimilarPictures;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.cell.DateOrder;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.explain.ActivationImages;
import io.trainyard.engine.explain.FilterImages;
import io.trainyard.engine.kind.InferenceModel;
import io.trainyard.engine.kind.WholeTablePredictor;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.node.lookup.ModelResolver;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.service.Predictor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes predictions with stored models, on the master. It finds the model, prepares each item in
 * the same way as the training data, and runs the network. Blocking and thread-safe.
 */
public final class PredictionService implements Predictor {
  private static final double NANOS_PER_MILLI = 1e6;

  private final Supplier<RunRegistry> registry;
  private final StoredNetworks networks;
  private final Explainer explainer;
  private final Function<String, DatasetManifest> manifests;
  private final TestData testData;
  private final LongSupplier nanoTime;
  private final RowOptions rows;

  private PredictionService(PredictionService shared, RowOptions rows) {
    this.registry = shared.registry;
    this.networks = shared.networks;
    this.explainer = shared.explainer;
    this.manifests = shared.manifests;
    this.testData = shared.testData;
    this.nanoTime = shared.nanoTime;
    this.rows = rows;
  }

  /**
   * @param manifests finds the manifest of a dataset by its id, or throws DATASET_NOT_FOUND
   * @param nativeThread runs all calls of the native libraries, because these allocate much memory
   *     for each thread that calls them
   */
  public PredictionService(
      Supplier<RunRegistry> registry,
      StoredModelLoader loader,
      LoadedEncoder encoder,
      Function<String, DatasetManifest> manifests,
      TestData testData,
      Executor nativeThread,
      LongSupplier nanoTime) {
    this.registry = registry;
    this.networks = new StoredNetworks(loader, encoder, nativeThread);
    this.explainer = new Explainer();
    this.manifests = manifests;
    this.testData = testData;
    this.nanoTime = nanoTime;
    this.rows = new RowOptions(false, DateOrder.AS_TRAINED, null, null);
  }

  @Override
  public Predictor reading(RowOptions options) {
    return new PredictionService(this, options);
  }

  @Override
  public Prediction predict(String model, Item item) {
    long start = nanoTime.getAsLong();
    OpenModel open = open(model);
    PreparedItem prepared = prepare(open, item);
    StoredNetworks.Answer answer = networks.predict(open, List.of(prepared.content())).get(0);
    ItemPrediction prediction =
        Answers.of(open, "1", prepared, answer, answer.numbers().length, rows.threshold());
    if (prediction.error() != null) {
      throw new TrainyardException(ErrorCode.INVALID_ITEM, prediction.error());
    }
    return open.toPrediction(prediction, millisecondsSince(start));
  }

  @Override
  public SimilarPictures nearest(String model, Item item) {
    OpenModel open = open(model);
    ModelProvenance trained = open.provenance();
    Embedding embedding = trained.embedding().orElse(null);
    if (embedding == null || !trained.kind().showsNearestItems()) {
      return new SimilarPictures(trained.datasetId(), List.of());
    }
    DatasetManifest manifest = manifests.apply(trained.datasetId());
    // The stored embeddings come from the encoder before fine-tuning, so use that one here.
    float[] numbers = networks.embed(embedding, prepare(open, item).content());
    List<Split> pooled =
        Boolean.TRUE.equals(manifest.testDrawn())
            ? List.of(Split.values())
            : List.of(Split.TRAINING, Split.VALIDATION);
    List<Split> learned = trained.networkCount() > 1 ? pooled : List.of(Split.TRAINING);
    return new SimilarPictures(
        trained.datasetId(),
        new SimilarPictureFinder(manifest, embedding, testData).find(numbers, learned));
  }

  @Override
  public Explanation explain(String model, Item item, @Nullable String label, int step)
      throws IOException {
    OpenModel open = open(model);
    return explainer.explain(networks, open, prepare(open, item), label, step);
  }

  @Override
  public LayerImages activations(String model, Item item) {
    OpenModel open = open(model);
    float[] input = networks.networkInputs(open, List.of(prepare(open, item).content())).get(0);
    return ActivationImages.of(
        open.provenance().layout().description(),
        networks.use(open, loaded -> loaded.layerOutputs(input)));
  }

  @Override
  public LayerImages filters(String model) {
    OpenModel open = open(model);
    ModelProvenance trained = open.provenance();
    return trained.kind().offers(Encoder.Input.PICTURES, trained.layout().itemShape())
        ? networks.use(
            open, loaded -> new FilterImages(trained.layout(), loaded.firstParameters()).images())
        : new LayerImages(List.of());
  }

  @Override
  public HeardClip clip(String model, byte[] file) {
    return preparerOf(open(model).provenance()).heard(file);
  }

  @Override
  public ModelInputs inputs(String model) {
    OpenModel open = open(model);
    return new ModelInputs(
        open.file().run().id(),
        open.provenance().labels(),
        open.provenance().itemShape(),
        preparerOf(open.provenance()).preparation());
  }

  @Override
  public SampleList testItems(String model, int actual, int predicted) throws IOException {
    OpenModel open = open(model);
    ModelFeature.CONFUSION_MATRIX.require(open.provenance().label().kind());
    DatasetManifest manifest = manifests.apply(open.provenance().datasetId());
    return new TestItemFinder(networks, open, manifest, testData).find(actual, predicted);
  }

  @Override
  public PredictionList predictAll(String model, Items items, int top, PredictionReceiver receiver)
      throws IOException {
    long start = nanoTime.getAsLong();
    OpenModel open = open(model);
    ItemPreparer preparer = preparerOf(open.provenance());
    Optional<WholeTablePredictor> whole = open.provenance().kind().wholeTablePredictor();
    if (whole.isPresent()) {
      InferenceModel inUse = networks.inUse(open);
      WholeTableAnswers answers = new WholeTableAnswers(open.provenance().label(), receiver, rows);
      List<String> notes = answers.answer(whole.get(), inUse, items, preparer);
      return open.toList(List.of(), notes, millisecondsSince(start)).withTotals(answers.totals());
    }
    if (receiver.onlyTotals()) {
      throw WholeTablePredictor.withoutTotals();
    }
    PredictionBatch batch = new PredictionBatch(networks, open, top, rows, receiver);
    List<String> notes = new ArrayList<>(read(items, preparer, open.provenance().labels(), batch));
    batch.flush();
    notes.addAll(batch.notes());
    return open.toList(List.of(), notes, millisecondsSince(start));
  }

  /** Passes all items to the sink, and returns the warnings that came up while reading them. */
  private List<String> read(Items items, ItemPreparer preparer, List<String> classes, ItemSink sink)
      throws IOException {
    if (items instanceof Items.Table table) {
      DatasetFile file = table.file().asDatasetFile().withEncoding(rows.encoding());
      return preparer.read(file, table.scratch(), classes, sink);
    }
    Items.Listed listed = (Items.Listed) items;
    preparer.checkKind(listed.kind());
    ItemReader reader = listed.reader();
    sink.begin(List.of("item"), null);
    for (Optional<ReadItem> read = reader.next(); read.isPresent(); read = reader.next()) {
      ReadItem item = read.get();
      sink.addIndependent(
          item.name(), List.of(item.name()), item.bytes(), () -> preparer.start(item.content()));
    }
    sink.flush();
    return preparer.notes();
  }

  private PreparedItem prepare(OpenModel model, Item item) {
    ItemPreparer preparer = preparerOf(model.provenance());
    preparer.checkKind(item.getClass());
    return rows.strict() ? preparer.prepare(item).strictly() : preparer.prepare(item);
  }

  private ItemPreparer preparerOf(ModelProvenance model) {
    ItemShape shape = new ItemShape(model.itemShape());
    int most = model.kind().maxItemSize();
    if (shape.size() > most) {
      throw new TrainyardException(
          ErrorCode.MODEL_TOO_LARGE,
          "The master accepts items of up to " + most + " numbers, not " + shape + ".");
    }
    return DataKinds.of(new ModelPreparations(manifests).of(model))
        .preparer(shape)
        .reading(rows.dates());
  }

  private OpenModel open(String model) {
    OpenModel open =
        networks.open(
            () -> ModelFileReference.of(ModelResolver.ofAllRuns(registry.get()).anyRun(model)));
    if (rows.threshold() != null) {
      ModelFeature.BOX_THRESHOLD.require(open.provenance().label().kind());
    }
    return open;
  }

  private double millisecondsSince(long start) {
    return (nanoTime.getAsLong() - start) / NANOS_PER_MILLI;
  }
}
