package io.trainyard.node.http.predict;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.forecast.ForecastTotal;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.data.kind.Item;
import io.trainyard.node.http.ClientDisconnectedException;
import io.trainyard.node.http.ResponseOptions;
import io.trainyard.node.service.Predictor;
import io.trainyard.node.service.Predictor.Delivery;
import io.trainyard.node.service.Predictor.Items;
import io.trainyard.node.service.Predictor.PredictionReceiver;
import io.trainyard.node.service.Predictor.ReadItem;
import io.trainyard.node.service.UploadedFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Classifies the items of a request and writes the body of the answer. Each method named write
 * returns the headers for that body. Blocking.
 *
 * @param clientGone whether nobody waits for the answer any more
 * @param spaceCheck throws if this many more bytes on disk would leave too little free space
 */
record PredictionAnswerWriter(
    Predictor predictor,
    PredictionsQuery query,
    BooleanSupplier clientGone,
    LongConsumer spaceCheck) {

  Map<String, String> write(ReceivedItems received, Path file) throws IOException {
    try (OutputStream out =
        new BufferedOutputStream(
            new DiskCheckedOutputStream(Files.newOutputStream(file), spaceCheck))) {
      if (received instanceof ReceivedItems.JsonBody json) {
        return write(json, out);
      }
      if (received instanceof ReceivedItems.TableFile table) {
        spaceCheck.accept(table.mostUnpackedBytes());
        Path scratch = Files.createDirectory(file.resolveSibling("scratch"));
        return write(new Items.Table(table.file(), scratch), out);
      }
      return write(pictures((ReceivedItems.PictureFiles) received), out);
    }
  }

  private Items pictures(ReceivedItems.PictureFiles received) {
    Iterator<UploadedFile> files = received.files().iterator();
    return new Items.Listed(
        Item.Picture.class,
        () -> files.hasNext() ? Optional.of(picture(files.next())) : Optional.empty());
  }

  private ReadItem picture(UploadedFile file) {
    return new ReadItem(file.name(), 0, () -> file.asPicture(query.invert(), query.fit()));
  }

  Map<String, String> write(ReceivedItems.JsonBody json, OutputStream out) throws IOException {
    try (JsonItems items = JsonItems.open(json.source(), query)) {
      return write(items.toItems(), out);
    }
  }

  private Map<String, String> write(Items items, OutputStream out) throws IOException {
    if (query.coco()) {
      CocoPredictions coco = new CocoPredictions();
      var _ = classify(items, coco);
      out.write(coco.bytes());
      return Map.of("Content-Type", BodyFormat.JSON_TYPE);
    }
    if (query.csv()) {
      PredictionList summary =
          classify(
              items, new CsvPredictions(out, query.remarks(), query.top(), query.probabilities()));
      List<ForecastTotal> first =
          summary.totals().stream().limit(PredictionList.TOTALS_IN_HEADER).toList();
      return Map.of(
          "Content-Type",
          ResponseOptions.CSV_TYPE,
          PredictionList.HEADER,
          asciiJson(summary.withTotals(first)));
    }
    try (JsonPredictions json = new JsonPredictions(out, query.pretty())) {
      json.end(classify(items, json));
    }
    return Map.of("Content-Type", BodyFormat.JSON_TYPE);
  }

  private PredictionList classify(Items items, PredictionReceiver receiver) throws IOException {
    return predictor
        .reading(query.rows())
        .predictAll(query.model(), items, query.top(), whileConnected(receiver));
  }

  /** Stops the work when the client has disconnected. */
  private PredictionReceiver whileConnected(PredictionReceiver receiver) {
    return new PredictionReceiver() {
      @Override
      public void begin(List<String> columns, LabelType label) throws IOException {
        receiver.begin(columns, label);
      }

      @Override
      public boolean onlyTotals() {
        return query.totals();
      }

      @Override
      public void add(List<String> cells, ItemPrediction prediction) throws IOException {
        format(cells, prediction).run();
      }

      @Override
      public Delivery format(List<String> cells, ItemPrediction prediction) {
        Delivery delivery = receiver.format(cells, prediction);
        return () -> {
          if (clientGone.getAsBoolean()) {
            throw new ClientDisconnectedException("The client did not wait for its predictions.");
          }
          delivery.run();
        };
      }
    };
  }

  /** Returns JSON with ASCII characters only, as the value of a header. */
  private static String asciiJson(Object value) {
    StringBuilder ascii = new StringBuilder();
    for (char c : Json.text(value).toCharArray()) {
      ascii.append(c > '~' ? String.format("\\u%04x", (int) c) : Character.toString(c));
    }
    return ascii.toString();
  }
}
