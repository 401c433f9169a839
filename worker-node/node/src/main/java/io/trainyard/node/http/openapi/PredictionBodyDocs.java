package io.trainyard.node.http.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Route;
import io.trainyard.node.http.route.SingleItemPredictRoutes;
import java.util.TreeSet;

/** The documentation of the files that routes for predictions accept besides JSON. */
final class PredictionBodyDocs {
  private PredictionBodyDocs() {}

  /** Adds the media types of files to the content of a route's request body. */
  static void addFiles(Route route, ObjectNode content) {
    if (route == Route.MODEL_PREDICT || route == Route.MODEL_SIMILAR) {
      new TreeSet<>(SingleItemPredictRoutes.PICTURE_TYPES).forEach(type -> addFile(content, type));
    } else if (route == Route.MODEL_PREDICTIONS) {
      addFile(content, "text/csv");
      addFile(content, "application/octet-stream");
      ObjectNode form = content.putObject("multipart/form-data").putObject("schema");
      ObjectNode parts = form.put("type", "object").putObject("properties");
      ObjectNode pictures = parts.putObject("pictures").put("type", "array");
      pictures.put("description", "Picture files, each as a part with this name.");
      pictures.putObject("items").put("contentMediaType", "application/octet-stream");
      parts
          .putObject("table")
          .put("contentMediaType", "application/octet-stream")
          .put("description", "A table file, instead of pictures.");
    }
  }

  private static void addFile(ObjectNode content, String mediaType) {
    content.putObject(mediaType).putObject("schema").put("contentMediaType", mediaType);
  }
}
