package io.trainyard.contract.run;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;

/**
 * Reads a JSON object as a script if it has the field {@code script}, and else as a training. A
 * field with the name of the type would change the hashes by which repeated requests are found.
 */
class TrainingOrScriptReader<T> extends JsonDeserializer<T> {
  private final Class<? extends T> training;
  private final Class<? extends T> script;

  TrainingOrScriptReader(Class<? extends T> training, Class<? extends T> script) {
    this.training = training;
    this.script = script;
  }

  @Override
  public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
    TokenBuffer object = context.bufferAsCopyOfValue(json);
    try (JsonParser fields = object.asParserOnFirstToken();
        JsonParser again = object.asParserOnFirstToken()) {
      Class<? extends T> type = hasScript(fields) ? script : training;
      return context.readValue(again, type);
    }
  }

  private static boolean hasScript(JsonParser fields) throws IOException {
    for (String name = fields.nextFieldName(); name != null; name = fields.nextFieldName()) {
      if (fields.nextToken() != JsonToken.VALUE_NULL && name.equals("script")) {
        return true;
      }
      fields.skipChildren();
    }
    return false;
  }
}
