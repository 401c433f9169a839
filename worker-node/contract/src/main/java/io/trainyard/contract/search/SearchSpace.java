package io.trainyard.contract.search;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.ModelType;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The hyperparameters that a search varies.
 *
 * @param ranges their values, by key, in the order of the request
 */
public record SearchSpace(Map<String, SearchRange> ranges) {
  private static final int MAX_PLACEHOLDERS = 20;

  public SearchSpace {
    ranges = Collections.unmodifiableMap(new LinkedHashMap<>(ranges));
  }

  /**
   * Reads the space of a request. Throws a problem that names the key of an invalid entry.
   *
   * @param space by key ({@code learningRate}) or option ({@code learning-rate})
   */
  public static SearchSpace parse(Map<String, String> space, ModelType model) {
    Map<String, SearchRange> ranges = new LinkedHashMap<>();
    space.forEach((name, text) -> {
      HyperparameterDefinition<?> hyperparameter = find(name, model);
      String key = hyperparameter.key();
      if (ranges.put(key, SearchRange.parse(hyperparameter, text == null ? "" : text)) != null) {
        throw invalid(ErrorCode.INVALID_REQUEST, key, key + " is given twice.");
      }
    });
    return of(ranges);
  }

  /** Reads the space of a search over a script, whose keys are the names of its placeholders. */
  public static SearchSpace ofScript(Map<String, String> space) {
    if (space.size() > MAX_PLACEHOLDERS) {
      throw SearchRequest.invalid(
          "space", "A search can vary at most " + MAX_PLACEHOLDERS + " values.");
    }
    Map<String, SearchRange> ranges = new LinkedHashMap<>();
    space.forEach((name, text) -> {
      if (!CommandTemplate.NAME.matcher(name).matches()) {
        throw SearchRequest.invalid(
            "space",
            "\"%s\" is no name for a value. Use a letter, and then up to 99 letters, digits, _, . and -."
                .formatted(Words.printable(name)));
      }
      ranges.put(name, SearchRange.parse(name, text == null ? "" : text));
    });
    return of(ranges);
  }

  private static SearchSpace of(Map<String, SearchRange> ranges) {
    if (ranges.isEmpty()) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST, "space", CodedReason.of(ReasonCode.SEARCH_WITHOUT_SETTINGS));
    }
    return new SearchSpace(ranges);
  }

  private static HyperparameterDefinition<?> find(String name, ModelType model) {
    String shown = Words.printable(name);
    HyperparameterDefinition<?> found =
        HyperparameterCatalog.find(name)
            .orElseThrow(() ->
                invalid(
                    ErrorCode.INVALID_REQUEST,
                    shown,
                    "There is no hyperparameter \"" + shown + "\"; there are " + keys(model)));
    if (found.defaultOf(model).isEmpty()) {
      throw invalid(
          ErrorCode.INVALID_HYPERPARAMETER,
          found.key(),
          found.key() + " does not apply to " + model + " models.");
    }
    return found;
  }

  private static String keys(ModelType model) {
    return HyperparameterCatalog.all().stream()
        .filter(known -> known.defaultOf(model).isPresent())
        .map(HyperparameterDefinition::key)
        .collect(Collectors.joining(", ", "", "."));
  }

  private static TrainyardException invalid(ErrorCode code, String field, String detail) {
    return TrainyardException.ofField(code, field, detail);
  }

  /** The number of different trials; infinite if there is a range of decimal numbers. */
  public double combinations() {
    return ranges.values().stream().mapToDouble(SearchRange::size).reduce(1, (a, b) -> a * b);
  }
}
