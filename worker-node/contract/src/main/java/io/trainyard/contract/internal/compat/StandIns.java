package io.trainyard.contract.internal.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a record gets for a required component that a newer master sends otherwise, or not. */
public final class StandIns {
  /** Constants that promise little. An enum that has none of them gives its first one. */
  private static final List<String> CAUTIOUS =
      List.of("INTERNAL", "DEGRADED", "OUTDATED", "RUNNING");

  /** Without a final state, clients would wait for ever. */
  private static final String ENDED = "CANCELLED";

  private static final List<String> OF_THE_KIND =
      List.of("model", "predict", ReleasedForm.LATER_LABEL, "result");

  /** Their figures would be taken for those of a known kind. */
  private static final List<String> FIGURES = List.of("progress", "checkpoint", "result");

  private static final String SETTINGS = "hyperparameters";

  private StandIns() {}

  /** Returns whether a run is of a kind that this version does not know. */
  public static boolean hasUnknownKind(RunView run) {
    return AsSent.of(run).filter(sent -> sent.unread().contains(SETTINGS)).isPresent();
  }

  /** Empty unless the type is an enum. */
  static Optional<Object> constant(Class<?> type, JsonNode owner) {
    if (!type.isEnum()) {
      return Optional.empty();
    }
    List<Object> all = List.of((Object[]) type.getEnumConstants());
    return Stream.concat(Stream.of(ENDED).filter(any -> owner.has("endedAt")), CAUTIOUS.stream())
        .flatMap(name -> all.stream().filter(known -> ((Enum<?>) known).name().equals(name)))
        .findFirst()
        .or(() -> Optional.of(all.get(0)));
  }

  /** Keeps the values that this version does not allow as {@link NewerValue}s. */
  static Hyperparameters settings(JsonMapper mapper, ObjectNode sent) throws IOException {
    ObjectNode allowed = mapper.valueToTree(Hyperparameters.defaultsOf(ModelType.MLP));
    Map<String, Object> newer = new HashMap<>();
    for (Map.Entry<String, JsonNode> field : sent.properties()) {
      Object value = mapper.treeToValue(field.getValue(), Object.class);
      Optional<HyperparameterDefinition<?>> known =
          HyperparameterCatalog.find(ReleasedForm.keyOf(field.getKey()));
      if (value == null || known.isEmpty() || isAllowed(known.get(), value)) {
        allowed.set(field.getKey(), field.getValue());
      } else if (known.get().group() != HyperparameterDefinition.Group.BASIC) {
        newer.put(known.get().key(), new NewerValue(value));
      }
    }
    Hyperparameters read = mapper.treeToValue(allowed, Hyperparameters.class);
    newer.putAll(read.additional());
    return new Hyperparameters(
        read.epochs(), read.batchSize(), read.learningRate(), read.seed(), newer);
  }

  /** Leaves a run of an unknown kind only what all runs have; the rest is shown as it was sent. */
  static void completeRun(
      ObjectNode sent, Map<String, @Nullable Object> parts, Set<String> unread) {
    if (!sent.has("runId") || isOfKnownKind(sent, parts, unread)) {
      return;
    }
    if (parts.putIfAbsent("model", ModelType.MLP) == null) {
      unread.add("model");
    }
    parts.putIfAbsent("dataset", "");
    Stream.of("tags", "steering", "attempts").forEach(list -> parts.putIfAbsent(list, List.of()));
    parts.put(SETTINGS, Hyperparameters.defaultsOf(ModelType.MLP));
    FIGURES.forEach(figures -> parts.put(figures, null));
    unread.add(SETTINGS);
    unread.addAll(FIGURES);
  }

  private static boolean isOfKnownKind(
      ObjectNode sent, Map<String, @Nullable Object> parts, Set<String> unread) {
    Object result = parts.get("result");
    return Stream.of("model", "dataset", SETTINGS).allMatch(sent::hasNonNull)
        && HyperparameterCatalog.all().stream()
            .filter(known -> known.group() == HyperparameterDefinition.Group.BASIC)
            .allMatch(
                basic -> isAllowed(basic, sent.path(SETTINGS).path(basic.key()).numberValue()))
        && OF_THE_KIND.stream().noneMatch(unread::contains)
        && (result == null || AsSent.unknown(result, "estimate").isEmpty());
  }

  private static boolean isAllowed(HyperparameterDefinition<?> setting, @Nullable Object value) {
    try {
      return value != null && setting.type().fromJson(value).isPresent();
    } catch (TrainyardException unknownLayer) {
      return false;
    }
  }
}
