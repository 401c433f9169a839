package io.trainyard.cli.predict;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.cli.command.UsageException;
import io.trainyard.client.FileToClassify;
import io.trainyard.client.FileToClassify.Kind;
import io.trainyard.client.ModelsClient;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.contract.model.PredictionList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Asks a model about single items, and about several pictures with one request. For one thread. */
final class ItemClassifier {
  /** Requests are this small so that a person sees the first predictions soon. */
  static final int PICTURES_PER_REQUEST = 100;

  /** A detector takes about half a second for a picture. */
  static final int PICTURES_PER_DETECTION = 8;

  private static final long MAX_ITEM_BYTES = 10_000_000;

  private final ModelsClient models;
  private final String run;
  private final int top;
  private final Invert invert;
  private final Fit fit;
  private final int perRequest;
  private final PredictionView view;
  private final List<Path> pictures = new ArrayList<>();
  private int failures;

  ItemClassifier(
      ModelsClient models,
      String run,
      int top,
      Invert invert,
      Fit fit,
      int perRequest,
      PredictionView view) {
    this.perRequest = perRequest;
    this.models = models;
    this.run = run;
    this.top = top;
    this.invert = invert;
    this.fit = fit;
    this.view = view;
  }

  int failures() {
    return failures;
  }

  void add(FileToClassify file) {
    if (file.kind() == Kind.ITEM) {
      flush();
      classifyItem(file.path());
      return;
    }
    pictures.add(file.path());
    if (pictures.size() == perRequest) {
      flush();
    }
  }

  /** Shows the prediction for a text of the command line. */
  void addText(String column, String text) {
    view.showText(text, models.predict(run, ItemRequest.ofRow(Map.of(column, text))));
  }

  /** Shows the predictions for all pictures that were added. */
  void flush() {
    if (pictures.isEmpty()) {
      return;
    }
    PredictionList answer = models.predictPictures(run, pictures, invert, fit, top);
    for (int i = 0; i < pictures.size(); i++) {
      ItemPrediction prediction = answer.predictions().get(i);
      if (prediction.error() == null) {
        view.show(pictures.get(i), answer.single(i));
      } else {
        fail(pictures.get(i), prediction.error());
      }
    }
    pictures.clear();
  }

  private void classifyItem(Path file) {
    try {
      view.show(file, models.predict(run, readItem(file)));
    } catch (TrainyardException e) {
      fail(file, e.problem().detail());
    }
  }

  private void fail(Path file, String sentence) {
    failures++;
    view.failed(file, sentence);
  }

  /** Accepts the request of the REST API, only its list of values, or only the cells of a row. */
  private static ItemRequest readItem(Path file) {
    byte[] bytes = bytes(file);
    try {
      JsonNode json = Json.tree(bytes);
      if (json.isArray()) {
        return request(Map.of("item", json));
      }
      boolean complete = json.has("item") || json.has("row");
      return complete ? request(json) : request(Map.of("row", json));
    } catch (IOException e) {
      throw refusal(e);
    }
  }

  private static ItemRequest request(Object json) throws IOException {
    byte[] bytes = Json.bytes(json);
    ItemRequest checked = Json.readStrict(bytes, ItemRequest.class);
    JsonNode item = Json.tree(bytes).path("item");
    if (!item.path(0).isArray()) {
      return checked;
    }
    // The master tells the channels of a recording from its steps by the nesting.
    List<?> nested = Json.read(Json.bytes(item), List.class);
    return ItemRequest.ofValues(nested);
  }

  private static TrainyardException refusal(IOException e) {
    return e.getCause() instanceof TrainyardException known
        ? known
        : new TrainyardException(
            ErrorCode.INVALID_ITEM,
            "The file must contain the values of an item as a JSON list, or the cells of a row as a"
                + " JSON object.",
            e);
  }

  private static byte[] bytes(Path file) {
    try {
      if (Files.size(file) > MAX_ITEM_BYTES) {
        throw new UsageException(file + " is larger than " + MAX_ITEM_BYTES + " bytes.");
      }
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UsageException("\"" + file + "\" cannot be read: " + e.getMessage() + ".", e);
    }
  }
}
