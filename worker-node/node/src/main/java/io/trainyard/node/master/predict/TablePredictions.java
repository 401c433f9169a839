package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.data.kind.ItemPreparer.EncodedItem;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.PredictionRowPreparer;
import io.trainyard.data.table.TableRows;
import io.trainyard.node.service.Predictor.Items;
import io.trainyard.node.service.Predictor.PredictionReceiver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Classifies the rows of a table file for one request. */
record TablePredictions(
    StoredNetworks networks, OpenModel model, TablePreparation preparation, boolean strict) {

  /** Returns notes about the table. */
  List<String> predict(Items.Table table, int top, PredictionReceiver receiver) throws IOException {
    DatasetFile file = new DatasetFile(table.file().path(), table.file().name());
    try (TableRows rows = TableRows.open(file, table.scratch(), preparation)) {
      PredictionRowPreparer preparer = rows.preparer(preparation);
      ClassAgreement agreement =
          new ClassAgreement(preparation, model.provenance().labels(), rows.columns(), receiver);
      PredictionBatch batch = new PredictionBatch(networks, model, top, strict, agreement);
      agreement.begin(rows.columns(), model.classes());

      long number = 0;
      for (var row = rows.next(); row.isPresent(); row = rows.next()) {
        var cells = row.get();
        number++;
        batch.add(
            Long.toString(number),
            List.copyOf(cells.values()),
            () -> EncodedItem.ofRow(preparer, cells));
      }
      batch.flush();
      List<String> notes = new ArrayList<>(preparer.notes());
      notes.addAll(batch.notes());
      notes.addAll(agreement.notes());
      return notes;
    }
  }
}
