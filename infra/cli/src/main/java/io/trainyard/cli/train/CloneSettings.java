package io.trainyard.cli.train;

import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses {@code --set KEY=VALUE}. Keys are spelled as options or as fields of the REST API. */
final class CloneSettings {
  private static final List<String> OTHERS =
      List.of("model", "dataset", "workers", "name", "priority", "tags");

  private CloneSettings() {}

  /** Creates the request; a UsageException names an unknown key or an invalid value. */
  static CloneRequest of(Map<String, String> given) {
    Map<String, Object> fields = new HashMap<>();
    try {
      given.forEach((key, text) -> put(fields, key, text));
      CloneRequest changes = Json.read(Json.bytes(fields), CloneRequest.class);
      check(changes);
      return changes;
    } catch (TrainyardException e) {
      throw new UsageException(e.problem().detail(), e);
    } catch (IOException e) {
      throw new UncheckedIOException("checked settings are no request", e);
    }
  }

  private static void put(Map<String, Object> fields, String key, String text) {
    Optional<HyperparameterDefinition<?>> hyperparameter = HyperparameterCatalog.find(key);
    if (hyperparameter.isPresent()) {
      fields.put(hyperparameter.get().key(), hyperparameter.get().fromText(text));
      return;
    }
    String other = key.toLowerCase(Locale.ROOT);
    switch (other) {
      case "model", "dataset", "name" -> fields.put(other, text);
      case "workers", "priority" -> fields.put(other, wholeNumber(other, text));
      case "tags" -> fields.put(other, text.isEmpty() ? List.of() : text.split(",", -1));
      default -> throw unknown(key);
    }
  }

  private static int wholeNumber(String key, String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new UsageException(
          "\"" + Words.printable(text) + "\" is not a valid number for " + key + ".", e);
    }
  }

  private static UsageException unknown(String key) {
    String keys =
        Stream.concat(
                OTHERS.stream(),
                HyperparameterCatalog.all().stream().map(known -> known.option().substring(2)))
            .collect(Collectors.joining(", "));
    return new UsageException(
        "There is no setting \"" + Words.printable(key) + "\". The settings are " + keys + ".");
  }

  /** Checks what does not depend on the cloned run. */
  private static void check(CloneRequest changes) {
    ModelType possible = AnyModelType.having(changes.additional().keySet());
    var _ = changes.over(TaskRequest.DEFAULTS).toSpec(changes.modelOr(possible));
  }
}
