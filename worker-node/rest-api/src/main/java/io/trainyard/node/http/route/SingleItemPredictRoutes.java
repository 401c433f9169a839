package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.contract.model.Prediction;
import io.trainyard.data.kind.Item;
import io.trainyard.node.http.JsonItem;
import io.trainyard.node.http.RequestBodyReader.AcceptedFiles;
import io.trainyard.node.http.RequestExecutors;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.service.Predictor;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;

/** The routes that classify one item, and show what a model needs and how it answers. */
public record SingleItemPredictRoutes(Predictor predictor) {
  /** The bytes decide how a file is read. Generated clients can send only the first type. */
  public static final Set<String> PICTURE_TYPES =
      Set.of(
          "application/octet-stream",
          "image/png",
          "image/jpeg",
          "image/webp",
          "image/gif",
          "image/bmp",
          "image/tiff",
          "image/heic",
          "image/heif",
          "image/avif");

  static final AcceptedFiles PICTURES = new AcceptedFiles(PICTURE_TYPES, PictureUse.MAX_FILE_BYTES);

  /** The highest class index, because an index is stored in two bytes. */
  private static final int MAX_CLASS = 65_535;

  /** This is long enough for the first prediction, which loads the native libraries. */
  public static final Duration TIMEOUT = Duration.ofSeconds(30);

  public void addTo(RouteHandlers handlers, RequestExecutors executors) {
    handlers.onExecutorWithFile(
        Route.MODEL_PREDICT, executors::forItem, PICTURES, TIMEOUT, this::predict);
    handlers.onExecutor(
        Route.MODEL_INPUTS,
        executors.rows(),
        TIMEOUT,
        request -> predictor.inputs(request.pathParameter("model")));
    handlers.onExecutor(Route.MODEL_TEST_ITEMS, executors.predictions(), TIMEOUT, this::testItems);
  }

  private SampleList testItems(RouteRequest request) throws IOException {
    return predictor.testItems(
        request.pathParameter("model"),
        request.intParameter("actual", 0, 0, MAX_CLASS),
        request.intParameter("predicted", 0, 0, MAX_CLASS));
  }

  /** Returns the picture or the JSON in the body. */
  static Item item(RouteRequest request) {
    Invert invert = request.enumParameter("invert", Invert.class).orElse(Invert.AUTO);
    Fit fit = request.enumParameter("fit", Fit.class).orElse(Fit.AUTO);
    return PICTURE_TYPES.contains(request.mediaType()) && request.bytes().length > 0
        ? Item.Picture.of(request.bytes(), invert, fit)
        : JsonItem.of(request.json(ItemRequest.class), request.bytes());
  }

  private Prediction predict(RouteRequest request) {
    Item item = item(request);
    return predictor.reading(request.rowOptions()).predict(request.pathParameter("model"), item);
  }
}
