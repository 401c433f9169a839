package io.trainyard.desktop.shared.runs;

import io.trainyard.client.DatasetNames;
import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.internal.facts.ScriptFacts;
import io.trainyard.contract.internal.runs.FieldCondition;
import io.trainyard.contract.internal.runs.FieldValue;
import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.internal.runs.RunField.Fact;
import io.trainyard.contract.internal.runs.RunField.Logged;
import io.trainyard.contract.internal.runs.RunField.Setting;
import io.trainyard.contract.internal.runs.RunField.Statistic;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.ScriptWork;
import io.trainyard.contract.score.Score;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.HyperparameterTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The names and values of the fields of runs in the language of the window. */
public record FieldTexts(Translations texts, Supplier<DatasetNames> datasets) {
  private static final int MAX_DIGITS = 9;

  /** With the datasets that the window knows at the time of each call. */
  public static FieldTexts of(PageContext context) {
    return new FieldTexts(context.texts(), () -> context.snapshot().datasets());
  }

  public String label(RunField field) {
    return switch (field) {
      case Fact.SCORE -> new EstimateTexts(texts).heading();
      case Fact.NAME -> texts.get("runs.column.run");
      case Fact fact -> texts.get("runs.column." + fact.id());
      case Setting(String id) when id.startsWith(ScriptWork.CONFIG) ->
          id.substring(ScriptWork.CONFIG.length());
      case Setting(String id) ->
          HyperparameterCatalog.all().stream()
              .filter(known -> known.key().equals(id))
              .findAny()
              .map(known -> known.label(texts.locale()))
              .orElse(id);
      case Logged metric -> label(metric);
      case RunField.ByKind(RunField own) -> label(own);
    };
  }

  private String label(Logged metric) {
    String name =
        switch (metric.name()) {
          case Logged.TEST_LOSS -> texts.get("runs.testLoss");
          case Logged.MEAN_SPEED -> texts.get("runs.speed");
          default -> metric.name();
        };
    return metric.statistic() == Statistic.LAST
        ? name
        : texts.get("runs.best", name, metric.highestFirst() ? "↑" : "↓");
  }

  /** As {@link RunField#valueOf}, but a fact has the value that the table shows. */
  public @Nullable Object value(RunField field, RunView run) {
    return switch (field) {
      case Fact.NAME -> RunTexts.name(run);
      case Fact.STATE -> new RunTexts(texts).state(run);
      case Fact.MODEL -> texts.modelNames().of(run);
      case Fact.DATASET -> run.script() == null ? datasets.get().of(run) : null;
      case Fact fact when fact == Fact.SCORE && run.script() == null -> {
        Score expected = new SharedItems(Set.of()).score(run);
        yield expected == null ? null : expected.value();
      }
      default -> field.valueOf(run);
    };
  }

  /** The value of a run as text; a dash if it has none. */
  public String text(RunField field, RunView run) {
    return field == Fact.SCORE
        ? new EstimateTexts(texts).figure(run)
        : format(field, value(field, run));
  }

  /** As {@link #text}, but rounds a long fraction, of which a cell would cut off the exponent. */
  public String brief(RunField field, RunView run) {
    String text = text(field, run);
    FieldValue key = text.length() > MAX_DIGITS ? field.keyOf(run) : null;
    return key != null && key.isNumber() && key.number() != Math.rint(key.number())
        ? ScriptFacts.value(key.number(), texts.sentences())
        : text;
  }

  /** As {@link #text}, but equal numbers have equal texts, however a script spelled them. */
  public String groupOf(RunField field, RunView run) {
    FieldValue key = field instanceof Setting ? field.keyOf(run) : null;
    return key != null && key.isNumber() ? format(field, key.number()) : text(field, run);
  }

  /** Formats a value of the field, or a number on its axis. */
  public String format(RunField field, @Nullable Object value) {
    return switch (value) {
      case null -> LocalFormats.NONE;
      case Instant time -> texts.formats().dayAndTime(time);
      case Double millis when field == Fact.SUBMITTED ->
          format(field, Instant.ofEpochMilli(millis.longValue()));
      case Double seconds when field == Fact.TOOK ->
          texts.formats().duration(Duration.ofMillis(Math.round(seconds * 1_000)));
      case Double number when field instanceof Logged || !Double.isFinite(number) ->
          ScriptFacts.value(number, texts.sentences());
      default -> new HyperparameterTexts(texts).value(value).lines().findFirst().orElse("");
    };
  }

  /** Reads a condition with the decimal sign of the language; empty if the text is none. */
  public Optional<FieldCondition> condition(RunField field, String typed) {
    boolean comma = texts.formats().shortest(0.5).contains(",");
    return FieldCondition.parse(field, typed, comma);
  }
}
