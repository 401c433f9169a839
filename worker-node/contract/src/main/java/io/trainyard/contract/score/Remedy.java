package io.trainyard.contract.score;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.run.TaskRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * What to do about a finding, as a command or as the request behind a button.
 *
 * @param action {@code continue} or {@code clone} the run, {@code train} a new one, {@code
 *     fine-tune} its encoder in a new one, {@code inspect} its mistakes, {@code add-data}, {@code
 *     leave-out} columns, store a {@code threshold}, {@code steer} a run that still trains, or
 *     {@code none} if the text says all
 * @param request the body for the route that continues, clones, steers or submits a run, or stores
 *     a threshold; else empty
 */
public record Remedy(String action, Map<String, Object> request) {

  public static final String CONTINUE = "continue";
  public static final String CLONE = "clone";
  public static final String TRAIN = "train";
  public static final String FINE_TUNE = "fine-tune";
  public static final String INSPECT = "inspect";
  public static final String ADD_DATA = "add-data";
  public static final String LEAVE_OUT = "leave-out";
  public static final String THRESHOLD = "threshold";
  public static final String STEER = "steer";
  public static final String NONE = "none";

  private static final int ID_PREFIX = 12;

  public Remedy {
    Objects.requireNonNull(action);
    request = Collections.unmodifiableMap(new TreeMap<>(request));
  }

  public static Remedy moreEpochs(int epochs) {
    return new Remedy(CONTINUE, Map.of("epochs", epochs));
  }

  /** Takes fields of a {@link CloneRequest}. */
  public static Remedy cloneWith(Map<String, Object> settings) {
    return new Remedy(CLONE, settings);
  }

  /** Takes fields of a {@link SteerRequest}. Only a finding of a run that still trains has it. */
  public static Remedy steer(Map<String, Object> settings) {
    return new Remedy(STEER, settings);
  }

  /** Takes fields of a {@link TaskRequest} whose options have the same names. */
  public static Remedy trainWith(Map<String, Object> settings) {
    return new Remedy(TRAIN, settings);
  }

  /** A new run on the dataset with this id, whose beginning is enough and easier to type. */
  public static Remedy trainWithEncoder(String datasetId, String encoder) {
    String prefix = datasetId.substring(0, Math.min(ID_PREFIX, datasetId.length()));
    return trainWith(Map.of("dataset", prefix, "encoder", encoder));
  }

  /**
   * A new run that fine-tunes the encoder of a run with these settings, and answers in the same
   * way.
   */
  public static Remedy fineTune(String datasetId, Hyperparameters frozen) {
    Map<String, Object> request = new HashMap<>(frozen.additional());
    request
        .keySet()
        .retainAll(
            Set.of(HyperparameterCatalog.ANSWER.key(), HyperparameterCatalog.CLASS_WEIGHTS.key()));
    request.putAll(trainWithEncoder(datasetId, Encoder.of(frozen).orElseThrow().key()).request);
    request.put(HyperparameterCatalog.FINE_TUNE.key(), true);
    return new Remedy(FINE_TUNE, request);
  }

  public static Remedy inspect() {
    return new Remedy(INSPECT, Map.of());
  }

  public static Remedy threshold(double value) {
    return new Remedy(THRESHOLD, Map.of(THRESHOLD, value));
  }

  public static Remedy none() {
    return new Remedy(NONE, Map.of());
  }

  public static Remedy addData() {
    return new Remedy(ADD_DATA, Map.of());
  }

  /**
   * Returns the clone that has the settings of a steering from its start, and any other remedy as
   * it is.
   */
  public Remedy withoutSteering() {
    return action.equals(STEER) ? cloneWith(request) : this;
  }

  /**
   * Returns what to offer while the run trains: this remedy, and after a steering also a new run.
   */
  public List<Remedy> alternatives() {
    return action.equals(STEER) ? List.of(this, withoutSteering()) : List.of(this);
  }

  /**
   * The command line; empty for an unknown action.
   *
   * @param run the id of the run, or a prefix of it
   */
  public Optional<String> command(String run) {
    return Optional.ofNullable(
        switch (action) {
          case CONTINUE -> "trainyard continue " + run + options(Remedy::option);
          case STEER -> "trainyard steer " + run + options(Remedy::option);
          case CLONE ->
              "trainyard clone "
                  + run
                  + options((key, value) -> "--set " + shellWord(key + "=" + text(value)));

          case TRAIN, FINE_TUNE -> "trainyard train" + options(Remedy::option);
          case THRESHOLD ->
              "trainyard model threshold " + run + options((key, value) -> shellWord(text(value)));
          case INSPECT -> "trainyard report " + run;
          case ADD_DATA -> "trainyard train LARGER_FILE_OR_FOLDER";
          default -> null;
        });
  }

  public Optional<ContinueRequest> continueRequest() {
    return action.equals(CONTINUE)
        ? Optional.of(requestAs(ContinueRequest.class))
        : Optional.empty();
  }

  public Optional<CloneRequest> cloneRequest() {
    return action.equals(CLONE) ? Optional.of(requestAs(CloneRequest.class)) : Optional.empty();
  }

  public Optional<SteerRequest> steerRequest() {
    return action.equals(STEER) ? Optional.of(requestAs(SteerRequest.class)) : Optional.empty();
  }

  public Optional<TaskRequest> trainRequest() {
    return action.equals(TRAIN) || action.equals(FINE_TUNE)
        ? Optional.of(requestAs(TaskRequest.class))
        : Optional.empty();
  }

  private String options(BiFunction<String, Object, String> option) {
    return request.entrySet().stream()
        .map(field -> " " + option.apply(field.getKey(), field.getValue()))
        .collect(Collectors.joining());
  }

  private static String option(String key, Object value) {
    String name = shellWord("--" + key.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT));
    return Boolean.TRUE.equals(value) ? name : name + " " + shellWord(text(value));
  }

  static String text(Object value) {
    return value instanceof Double number && Double.isFinite(number)
        ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
        : String.valueOf(value);
  }

  /**
   * Users paste the command into a shell, and an imported run can say anything. Only those
   * characters are kept that sh, cmd and PowerShell all take literally between double quotes.
   */
  private static String shellWord(String text) {
    String safe = text.replaceAll("[^\\w .,()=-]", "_");
    return safe.matches("[\\w.=-]+") ? safe : '"' + safe + '"';
  }

  private <T> T requestAs(Class<T> type) {
    try {
      return Json.read(Json.bytes(request), type);
    } catch (IOException e) {
      throw new UncheckedIOException("The remedy is no valid request to " + action + " a run.", e);
    }
  }
}
