package io.trainyard.node.http.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType;
import io.trainyard.contract.run.HyperparameterType.Choice;
import io.trainyard.contract.run.HyperparameterType.DecimalNumber;
import io.trainyard.contract.run.HyperparameterType.WholeNumber;
import io.trainyard.contract.run.HyperparameterType.WholeNumbers;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** The JSON schemas of hyperparameters, with their limits. */
final class HyperparameterSchemas {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private HyperparameterSchemas() {}

  static Map<String, ObjectNode> additional() {
    Map<String, ObjectNode> schemas = new LinkedHashMap<>();
    for (HyperparameterDefinition<?> hyperparameter : HyperparameterCatalog.additional()) {
      ObjectNode schema = of(hyperparameter.type());
      schemas.put(
          hyperparameter.key(), schema.put("description", hyperparameter.help(Locale.ENGLISH)));
    }
    return schemas;
  }

  private static ObjectNode of(HyperparameterType<?> type) {
    ObjectNode schema = NODES.objectNode();
    if (type instanceof WholeNumber number) {
      return schema
          .put("type", "integer")
          .put("minimum", number.min())
          .put("maximum", number.max());
    }
    if (type instanceof DecimalNumber number) {
      return schema
          .put("type", "number")
          .put(number.minAllowed() ? "minimum" : "exclusiveMinimum", number.min())
          .put("maximum", number.max());
    }
    if (type instanceof Choice choice) {
      ArrayNode options = schema.put("type", "string").putArray("enum");
      choice.options().forEach(options::add);
      return schema;
    }
    if (type instanceof HyperparameterType.Time) {
      schema.putArray("type").add("string").add("number");
      return schema;
    }
    if (type instanceof WholeNumbers numbers) {
      schema.put("type", "array").put("minItems", 1).put("maxItems", numbers.mostNumbers());
      schema
          .putObject("items")
          .put("type", "integer")
          .put("minimum", numbers.min())
          .put("maximum", numbers.max());
      return schema;
    }
    return schema.put("type", type instanceof HyperparameterType.Layers ? "string" : "boolean");
  }
}
