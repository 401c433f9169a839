package io.trainyard.node.http.predict;

import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.node.http.ClientDisconnectedException;
import io.trainyard.node.service.Predictor;
import io.trainyard.node.service.Predictor.Items;
import io.trainyard.node.service.Predictor.PredictionReceiver;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Classifies the items of a request and writes the answer to a file. Blocking.
 *
 * @param clientGone whether nobody waits for the answer any more
 * @param spaceCheck throws if so many more bytes on disk would leave too little free space
 */
record PredictionAnswerWriter(
    Predictor predictor,
    PredictionsQuery query,
    BooleanSupplier clientGone,
    LongConsumer spaceCheck) {

  AnswerFile write(ReceivedItems received, Path file) throws IOException {
    if (received instanceof ReceivedItems.JsonFile json) {
      try (JsonItems items = JsonItems.open(json.path(), query)) {
        return write(items.toItems(), file);
      }
    }
    if (received instanceof ReceivedItems.TableFile table) {
      spaceCheck.accept(table.mostUnpackedBytes());
      Path scratch = Files.createDirectory(file.resolveSibling("scratch"));
      return write(new Items.Table(table.file(), scratch), file);
    }
    return write(
        new PictureItems(((ReceivedItems.PictureFiles) received).files(), query).toItems(), file);
  }

  private AnswerFile write(Items items, Path file) throws IOException {
    try (OutputStream out =
        new BufferedOutputStream(
            new DiskCheckedOutputStream(Files.newOutputStream(file), spaceCheck))) {
      if (query.csv()) {
        PredictionList summary = classify(items, 1, new CsvPredictions(out, query.remarks()));
        return new AnswerFile(
            file, "text/csv; charset=utf-8", Map.of(PredictionList.HEADER, AsciiJson.of(summary)));
      }
      try (JsonPredictions json = new JsonPredictions(out, query.pretty())) {
        json.end(classify(items, query.top(), json));
      }
      return new AnswerFile(file, BodyFormat.JSON_TYPE, Map.of());
    }
  }

  private PredictionList classify(Items items, int top, PredictionReceiver receiver)
      throws IOException {
    return (query.strict() ? predictor.strict() : predictor)
        .predictAll(query.model(), items, top, whileConnected(receiver));
  }

  /** Stops the work when the client has disconnected. */
  private PredictionReceiver whileConnected(PredictionReceiver receiver) {
    return new PredictionReceiver() {
      @Override
      public void begin(List<String> columns, boolean number) throws IOException {
        receiver.begin(columns, number);
      }

      @Override
      public void add(List<String> cells, ItemPrediction prediction) throws IOException {
        if (clientGone.getAsBoolean()) {
          throw new ClientDisconnectedException("The client did not wait for its predictions.");
        }
        receiver.add(cells, prediction);
      }
    };
  }
}
