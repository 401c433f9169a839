package io.trainyard.engine.table;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.table.NumberedColumns;
import io.trainyard.data.table.InventedExamples;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.encoder.HashedWords;
import io.trainyard.engine.encoder.PictureEmbedding;
import io.trainyard.engine.encoder.TextEmbedding;
import io.trainyard.engine.export.KindExport;
import io.trainyard.engine.kind.ModelAdvice;
import io.trainyard.engine.kind.ModelAdvice.Approach;
import io.trainyard.engine.kind.ModelKind;
import io.trainyard.engine.novelty.FeatureSlice;
import io.trainyard.engine.novelty.NoveltyFeatures;
import io.trainyard.engine.table.export.TableExport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/** The models of a table, which may have columns of texts. */
public record TableKind(TablePreparation table) implements ModelKind {
  /** The kind of early tables, which were stored without a preparation and have no texts. */
  public static final TableKind WITHOUT_KNOWN_COLUMNS =
      new TableKind(
          new TablePreparation(
              List.of(), List.of(), true, "label", ",", List.of(), null, null, null));

  @Override
  public ModelAdvice advice(DatasetView view, DatasetManifest manifest, IntSupplier workers) {
    if (table.texts().isEmpty()) {
      return ModelAdvice.of(
          Approach.TABULAR_RECIPE, ReasonCode.CHOSE_FOR_TABLE, ModelType.MLP.name());
    }
    boolean english = table.texts().stream().allMatch(TextColumn::english);
    Encoder best = english ? Encoder.MINILM : Encoder.MULTILINGUAL_MINILM;
    return ModelAdvice.pretrained(
        best,
        Encoder.MULTILINGUAL_MINILM,
        ReasonCode.CHOSE_TEXT_ENCODER,
        best.key(),
        english ? 1 : 0);
  }

  @Override
  public Folds folds() {
    return Folds.WHEN_CHOSEN;
  }

  /**
   * If an encoder is asked for a table without texts, this returns an embedding whose check refuses
   * the rows.
   */
  @Override
  public Optional<Embedding> embedding(ModelType model, Hyperparameters settings, ItemShape item) {
    Optional<Encoder> encoder = Encoder.of(settings);
    return table.texts().isEmpty()
        ? encoder.map(unfit -> new PictureEmbedding(unfit, item))
        : Optional.of(new TextEmbedding(encoder, table));
  }

  /** Only texts are compared with prototypes. The other columns are checked by their ranges. */
  @Override
  public Optional<NoveltyFeatures> noveltyFeatures(ItemShape input, Optional<Embedding> embedding) {
    if (!(embedding.orElse(null) instanceof TextEmbedding texts)) {
      return Optional.empty();
    }
    // The features of the columns come first, then the hashed words, then the embeddings.
    int from = table.itemSize() + (texts.encoder().isPresent() ? HashedWords.SIZE : 0);
    return Optional.of(new FeatureSlice(from, input.size() - from));
  }

  @Override
  public boolean offers(Encoder.Input input, ItemShape item) {
    return input == Encoder.Input.TEXTS && !table.texts().isEmpty();
  }

  @Override
  public Optional<String> shapeHint() {
    boolean square =
        NumberedColumns.among(
                table.columns(), table.columns().indexOf(String.valueOf(table.classColumn())))
            .filter(columns -> columns.height() > 0)
            .isPresent();
    return Optional.of(
        "Use an MLP for this table."
            + (square ? " If its rows are pictures, add the file again with --as pictures." : ""));
  }

  @Override
  public List<InputColumn> columns() {
    return table.inputs();
  }

  /** The hashed words of all texts share their inputs, so all text columns count as one. */
  @Override
  public List<InputRange> inputRanges(int inputs) {
    List<InputRange> ranges = new ArrayList<>();
    int from = 0;
    for (InputColumn input : table.inputs()) {
      ranges.add(new InputRange(input.name(), from, from + input.size()));
      from += input.size();
    }
    if (!table.texts().isEmpty()) {
      String names =
          table.texts().stream().map(TextColumn::name).collect(Collectors.joining(" + "));
      ranges.add(new InputRange(names, from, inputs));
    }
    return ranges;
  }

  @Override
  public KindExport export(ItemShape item, Optional<Embedding> embedding) {
    return new TableExport(table, embedding);
  }

  @Override
  public Optional<Preparation> withoutRealItems() {
    return Optional.of(InventedExamples.of(table));
  }
}
