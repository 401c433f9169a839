package io.trainyard.node.master.predict;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.forecast.ForecastTotal;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.cell.DateOrder;
import io.trainyard.engine.kind.InferenceModel;
import io.trainyard.engine.kind.WholeTablePredictor;
import io.trainyard.node.service.Predictor;
import io.trainyard.node.service.Predictor.ItemReader;
import io.trainyard.node.service.Predictor.Items;
import io.trainyard.node.service.Predictor.PredictionReceiver;
import io.trainyard.node.service.Predictor.ReadItem;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Hands on the answers of a model that needs a whole table. For one request. */
final class WholeTableAnswers implements WholeTablePredictor.PredictionSink {
  /** Only the file extension distinguishes a table of one row from a JSON document. */
  private static final String ROWS = "rows.jsonl";

  private final LabelType label;
  private final PredictionReceiver receiver;
  private final Predictor.RowOptions options;
  private final List<ForecastTotal> totals = new ArrayList<>();
  private List<String> notes = List.of();

  WholeTableAnswers(LabelType label, PredictionReceiver receiver, Predictor.RowOptions options) {
    this.label = label;
    this.receiver = receiver;
    this.options = options;
  }

  /** Returns the notes about the table. */
  List<String> answer(
      WholeTablePredictor kind, InferenceModel model, Items items, ItemPreparer preparer)
      throws IOException {
    if (items instanceof Items.Table table) {
      DatasetFile file = table.file().asDatasetFile().withEncoding(options.encoding());
      kind.predict(model, file, table.scratch(), this);
      return notes;
    }
    Path scratch = Files.createTempDirectory("trainyard-rows");
    Path rows = scratch.resolve(ROWS);
    try {
      write(((Items.Listed) items).reader(), preparer, rows);
      kind.predict(model, DatasetFile.of(rows, ROWS), scratch, this);
      return notes;
    } finally {
      PatientFiles.delete(rows);
      PatientFiles.delete(scratch);
    }
  }

  /** Writes the rows as JSON Lines, so that they are read like any table. */
  private static void write(ItemReader reader, ItemPreparer preparer, Path file)
      throws IOException {
    try (Writer out = Files.newBufferedWriter(file)) {
      for (Optional<ReadItem> read = reader.next(); read.isPresent(); read = reader.next()) {
        Item item = read.get().content();
        preparer.checkKind(item.getClass());
        out.write(Json.text(((Item.Row) item).cells()) + "\n");
      }
    }
  }

  @Override
  public void begin(List<String> columns, List<String> aboutTable) throws IOException {
    PreparedItem.refuseNotes(options.strict() ? aboutTable : List.of());
    notes = aboutTable;
    receiver.begin(columns, label);
  }

  @Override
  public DateOrder dates() {
    return options.dates();
  }

  @Override
  public boolean onlyTotals() {
    return receiver.onlyTotals();
  }

  @Override
  public void total(ForecastTotal total) {
    totals.add(total);
  }

  List<ForecastTotal> totals() {
    return totals;
  }

  @Override
  public void add(List<String> cells, PredictedNumber answer) throws IOException {
    receiver.add(cells, ItemPrediction.ofNumber(String.join(" ", cells), answer));
  }
}
