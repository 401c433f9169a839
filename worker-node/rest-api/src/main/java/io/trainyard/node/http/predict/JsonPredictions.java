package io.trainyard.node.http.predict;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.node.service.Predictor.PredictionReceiver;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Writes a {@link PredictionList} as JSON without holding it in memory. Not thread-safe. */
final class JsonPredictions implements PredictionReceiver, AutoCloseable {
  private static final String PREDICTIONS = "predictions";

  private final JsonGenerator json;
  private int count;

  JsonPredictions(OutputStream out, boolean pretty) throws IOException {
    this.json = Json.generator(out, pretty);
  }

  @Override
  public void begin(List<String> columns, LabelType label) throws IOException {
    json.writeStartObject();
    json.writeArrayFieldStart(PREDICTIONS);
  }

  @Override
  public void add(List<String> cells, ItemPrediction prediction) throws IOException {
    count++;
    if (count > PredictionList.MAX_PREDICTIONS) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST,
          "Accept",
          "An answer in JSON has at most %,d predictions. Send the header Accept: text/csv."
              .formatted(PredictionList.MAX_PREDICTIONS));
    }
    json.writePOJO(prediction);
  }

  /** Writes the other fields, taken from a list without predictions. */
  void end(PredictionList summary) throws IOException {
    json.writeEndArray();
    ObjectNode fields = (ObjectNode) Json.tree(Json.bytes(summary));
    fields.remove(PREDICTIONS);
    for (var field : fields.properties()) {
      json.writeFieldName(field.getKey());
      json.writePOJO(field.getValue());
    }
    json.writeEndObject();
  }

  @Override
  public void close() throws IOException {
    json.close();
  }
}
