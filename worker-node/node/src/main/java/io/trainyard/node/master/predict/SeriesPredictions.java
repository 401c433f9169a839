package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.data.series.NewRecordings;
import io.trainyard.data.series.SeriesItemPreparer;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.node.service.Predictor.Items;
import io.trainyard.node.service.Predictor.PredictionReceiver;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Classifies the recordings or windows of a file for one request. */
record SeriesPredictions(
    StoredNetworks networks, OpenModel model, SeriesPreparation preparation, boolean strict) {
  /** Returns notes about the file. */
  List<String> predict(Items.Table table, int top, PredictionReceiver receiver) throws IOException {
    List<String> columns = NewRecordings.Found.COLUMNS;
    List<String> classes = model.provenance().labels();
    ClassAgreement agreement = new ClassAgreement(columns.size() - 1, classes, receiver);
    PredictionBatch batch = new PredictionBatch(networks, model, top, strict, agreement);
    agreement.begin(columns, model.classes());
    NewRecordings recordings = new NewRecordings(preparation);
    recordings.read(
        new DatasetFile(table.file().path(), table.file().name()),
        classes,
        table.scratch(),
        found -> batch.add(found.name(), found.cells(), () -> SeriesItemPreparer.encode(found)));
    batch.flush();
    return Stream.of(recordings.notes(), batch.notes(), agreement.notes())
        .flatMap(List::stream)
        .toList();
  }
}
