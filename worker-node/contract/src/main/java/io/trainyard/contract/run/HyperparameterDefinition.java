package io.trainyard.contract.run;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The description of one hyperparameter. Validation, command-line options, the REST API and the
 * forms of the control center are made from it. {@link HyperparameterCatalog} lists them all.
 *
 * @param <T> the Java type of its values
 */
public final class HyperparameterDefinition<T> {
  /** What a hyperparameter changes; forms and help show one group after the other. */
  public enum Group {
    BASIC,
    NETWORK,
    LEARNING,
    AUGMENTATION,
    STOPPING
  }

  private final String key;
  private final Group group;
  private final HyperparameterType<T> type;
  private final Function<ModelType, @Nullable T> defaults;
  private final Function<LabelKind, @Nullable ReasonCode> obstacle;

  private HyperparameterDefinition(
      String key,
      Group group,
      HyperparameterType<T> type,
      Function<ModelType, @Nullable T> defaults,
      Function<LabelKind, @Nullable ReasonCode> obstacle) {
    this.key = key;
    this.group = group;
    this.type = type;
    this.defaults = defaults;
    this.obstacle = obstacle;
  }

  /**
   * Describes a hyperparameter that applies to all labels.
   *
   * @param key name of its JSON field, in camel case
   * @param defaults its value for each model type; null if the model type does not have it
   */
  static <T> HyperparameterDefinition<T> of(
      String key,
      Group group,
      HyperparameterType<T> type,
      Function<ModelType, @Nullable T> defaults) {
    return new HyperparameterDefinition<>(key, group, type, defaults, label -> null);
  }

  HyperparameterDefinition<T> onlyFor(Predicate<LabelKind> fitting) {
    return new HyperparameterDefinition<>(
        key, group, type, defaults, label -> fitting.test(label) ? null : label.settingRefusal());
  }

  HyperparameterDefinition<T> onlyFor(Predicate<LabelKind> fitting, ReasonCode otherwise) {
    return new HyperparameterDefinition<>(
        key, group, type, defaults, label -> fitting.test(label) ? null : otherwise);
  }

  /** Why it must keep its default with this label; empty if it is free. */
  public Optional<ReasonCode> obstacleWith(LabelKind label) {
    return Optional.ofNullable(obstacle.apply(label));
  }

  public String key() {
    return key;
  }

  public Group group() {
    return group;
  }

  public HyperparameterType<T> type() {
    return type;
  }

  /** The default of the model type; empty if the model type does not have this hyperparameter. */
  public Optional<T> defaultOf(ModelType model) {
    return Optional.ofNullable(defaults.apply(model));
  }

  /** Its command-line option, such as {@code --batch-size}. */
  public String option() {
    return "--" + key.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
  }

  /** Its name for users. */
  public String label(Locale language) {
    return texts(language).getString(key);
  }

  /** A sentence that tells users what it does. */
  public String help(Locale language) {
    return texts(language).getString(key + ".help");
  }

  /** The names and explanations of hyperparameters and model types. */
  static ResourceBundle texts(Locale language) {
    return ResourceBundle.getBundle(
        "io.trainyard.contract.run.hyperparameters",
        language,
        ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
  }

  /** Converts a JSON value, or throws INVALID_HYPERPARAMETER. */
  public T fromJson(Object value) {
    return type.fromJson(value).orElseThrow(() -> invalid(value));
  }

  /** Converts what a user has typed, or throws INVALID_HYPERPARAMETER. */
  public T fromText(String text) {
    return type.fromText(text).orElseThrow(() -> invalid(text));
  }

  private TrainyardException invalid(Object value) {
    return TrainyardException.ofField(
            ErrorCode.INVALID_HYPERPARAMETER,
            key,
            key + " must be " + type.allowed() + ", not " + Words.printable(value.toString()) + ".")
        .withReason(ReasonCode.SETTING_NOT_ALLOWED, key);
  }

  @Override
  public String toString() {
    return key;
  }
}
