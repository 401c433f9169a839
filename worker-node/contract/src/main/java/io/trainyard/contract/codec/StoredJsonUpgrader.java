package io.trainyard.contract.codec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Rewrites the JSON that released versions stored into today's form, just before {@link Json} binds
 * it to a record. It therefore covers the journal, checkpoints, models and exports alike, and no
 * record needs to know its earlier forms.
 *
 * <p>To change a stored form, add a step. A step must leave today's form unchanged.
 */
final class StoredJsonUpgrader extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1;

  /** The steps by the name of their record, because the records' packages depend on this one. */
  private static final Map<String, Consumer<ObjectNode>> STEPS =
      Map.of(
          "io.trainyard.contract.run.Hyperparameters",
          StoredJsonUpgrader::renameSettings,
          "io.trainyard.contract.run.TrainingSpec",
          StoredJsonUpgrader::joinLabelFields,
          "io.trainyard.contract.run.TrainingWork",
          StoredJsonUpgrader::joinLabelFields);

  /** Up to 0.7.0, some values of these settings had a field of their own. */
  private static void renameSettings(ObjectNode settings) {
    rename(settings, "forecaster", "encoder");
    rename(settings, "soundEncoder", "encoder");
    rename(settings, "newerOptimizer", "optimizer");
    rename(settings, "newerSchedule", "schedule");
    // These told new runs from paused ones of 0.6.0, which now resume with today's methods.
    settings.remove(List.of("outputDropout", "scaledRounds"));
  }

  /** Up to 0.7.0, tags and boxes had a flag each, and another flag was meant for older workers. */
  private static void joinLabelFields(ObjectNode run) {
    if (run.has("predictsTags")) {
      run.put("predict", "TAGS");
    }
    if (run.has("predictsBoxes")) {
      run.put("predict", "BOXES");
    }
    run.remove(List.of("predictsTags", "predictsBoxes", "newerDataset"));
  }

  private static void rename(ObjectNode json, String from, String to) {
    JsonNode value = json.remove(from);
    if (value != null) {
      json.set(to, value);
    }
  }

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription type, JsonDeserializer<?> deserializer) {
    Consumer<ObjectNode> step = STEPS.get(type.getBeanClass().getName());
    return step == null ? deserializer : new Upgrading(deserializer, step);
  }

  private static final class Upgrading extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    private final transient Consumer<ObjectNode> step;

    Upgrading(JsonDeserializer<?> deserializer, Consumer<ObjectNode> step) {
      super(deserializer);
      this.step = step;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> deserializer) {
      return new Upgrading(deserializer, step);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      JsonNode json = context.readTree(parser);
      if (json instanceof ObjectNode fields) {
        step.accept(fields);
      }
      try (JsonParser upgraded = json.traverse(parser.getCodec())) {
        upgraded.nextToken();
        return super.deserialize(upgraded, context);
      }
    }
  }
}
