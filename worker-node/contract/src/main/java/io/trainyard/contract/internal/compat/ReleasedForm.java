package io.trainyard.contract.internal.compat;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.RunView;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All detours for the clients up to 0.6.0. They ignore an unknown field, but fail on an unknown
 * value in a known one, so newer values travel in other fields. Later kinds of label, preparations
 * and options find their fields here without a change.
 */
public final class ReleasedForm {
  /** The JSON field that takes the place of {@code predict} for any later kind of label. */
  public static final String LATER_LABEL = "laterPredict";

  private static final int LAST_STRICT_VERSION = 6;

  private ReleasedForm() {}

  /** The three components in which runs and searches have their kind of label. */
  public record Label(
      @Nullable LabelKind predict, @Nullable Boolean tags, @Nullable Boolean boxes) {
    public static Label of(@Nullable LabelKind kind) {
      if (kind == LabelKind.CLASSES) {
        return new Label(null, null, null);
      }
      if (kind == LabelKind.TAGS) {
        return new Label(null, true, null);
      }
      return kind == LabelKind.BOXES ? new Label(null, null, true) : new Label(kind, null, null);
    }

    public static Label of(RunView run) {
      return new Label(run.predict(), run.predictsTags(), run.predictsBoxes());
    }

    public static Label of(RunSpec run) {
      return new Label(run.predict(), run.predictsTags(), run.predictsBoxes());
    }

    /** Null stands for classes. */
    public @Nullable LabelKind stated() {
      return boxes != null ? LabelKind.BOXES : tags != null ? LabelKind.TAGS : predict;
    }

    public LabelKind kind() {
      LabelKind stated = stated();
      return stated == null ? LabelKind.CLASSES : stated;
    }
  }

  /** The field that an answer has in place of {@code predict}, if it needs one. */
  public static Map<String, Object> laterLabel(@Nullable LabelKind predict) {
    return predict == null || fitsPredict(predict) ? Map.of() : Map.of(LATER_LABEL, predict);
  }

  private static boolean fitsPredict(@Nullable Object kind) {
    return kind == LabelKind.CLASSES || kind == LabelKind.NUMBER;
  }

  /** Jackson leaves out each value of {@code predict} that this filter equals. */
  public static final class NotInPredict {
    @Override
    public boolean equals(@Nullable Object kind) {
      return !fitsPredict(kind);
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  /** The three components in which the inputs of a model have their preparation. */
  public record Inputs(
      @Nullable Preparation preparation,
      @Nullable SeriesPreparation series,
      @Nullable Preparation other) {
    public static Inputs of(@Nullable Preparation any) {
      if (any instanceof TablePreparation || any instanceof PicturePreparation) {
        return new Inputs(any, null, null);
      }
      return any instanceof SeriesPreparation series
          ? new Inputs(null, series, null)
          : new Inputs(null, null, any);
    }

    public @Nullable Preparation any() {
      return other != null ? other : series != null ? series : preparation;
    }
  }

  /** The fields for encoders, each of which also has its own list in the list of encoders. */
  public enum EncoderField {
    ENCODER("encoder"),
    FORECASTER("forecaster"),
    SOUND_ENCODER("soundEncoder");

    private final String field;

    EncoderField(String field) {
      this.field = field;
    }

    public static EncoderField of(Encoder.Input input) {
      return switch (input) {
        case PICTURES, TEXTS -> ENCODER;
        case SERIES -> FORECASTER;
        case SOUNDS -> SOUND_ENCODER;
      };
    }
  }

  /** The key of the hyperparameter that a JSON field holds. */
  public static String keyOf(String field) {
    if (Stream.of(EncoderField.values()).anyMatch(own -> own.field.equals(field))) {
      return EncoderField.ENCODER.field;
    }
    if (!field.startsWith("newer") && !field.startsWith("later")) {
      return field;
    }
    return HyperparameterCatalog.additional().stream()
        .map(HyperparameterDefinition::key)
        .filter(key -> field.equals(prefixed("newer", key)) || field.equals(prefixed("later", key)))
        .findFirst()
        .orElse(field);
  }

  private static String fieldOf(String key, Object value) {
    if (key.equals(EncoderField.ENCODER.field)) {
      return Encoder.find(value.toString())
          .map(found -> EncoderField.of(found.input()).field)
          .orElse(key);
    }
    return HyperparameterCatalog.find(key)
        .filter(known -> known.since() <= LAST_STRICT_VERSION && known.since(value) > known.since())
        // Version 0.6.0 reads the "newer" fields, so it would fail on a later option there, too.
        .map(known -> known.since(value) <= LAST_STRICT_VERSION ? "newer" : "later")
        .map(prefix -> prefixed(prefix, key))
        .orElse(key);
  }

  private static String prefixed(String prefix, String key) {
    return prefix + key.substring(0, 1).toUpperCase(Locale.ROOT) + key.substring(1);
  }

  /** Writes hyperparameters, with a field such as {@code newerOptimizer} for a newer option. */
  public static final class Settings extends JsonSerializer<Map<String, Object>> {
    @Override
    public void serialize(
        Map<String, Object> values, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      for (Map.Entry<String, Object> entry : values.entrySet()) {
        provider.defaultSerializeField(
            fieldOf(entry.getKey(), entry.getValue()), entry.getValue(), json);
      }
    }
  }
}
