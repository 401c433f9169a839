package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.score.ColumnImportance;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;

/** The columns of a table on which a model relies most. Use it on the JavaFX thread. */
final class ImportanceView extends BarList {
  private static final int MAX_COLUMNS = 100;

  /** The importance comes from only a few shuffles, so further digits would be noise. */
  private static final MathContext DIGITS = new MathContext(2);

  private final Translations texts;

  ImportanceView(Translations texts) {
    this.texts = texts;
  }

  void show(List<ColumnImportance> columns, ScoreMetric metric) {
    begin(texts.get("result.columns.hint." + metric.word()));
    double max = columns.stream().mapToDouble(ColumnImportance::loss).max().orElse(0);
    columns.stream().limit(MAX_COLUMNS).forEach(column -> add(column, max, metric));
  }

  private void add(ColumnImportance column, double max, ScoreMetric metric) {
    boolean matters = column.matters();
    add(
        LabelFactory.of(column.column(), matters ? "medium" : "muted"),
        BarList.bar(matters ? column.loss() / max : 0),
        matters
            ? BarList.figure(loss(column.loss(), metric), "note-text")
            : BarList.figure(texts.get("result.withinNoise"), "caption"));
  }

  private String loss(double loss, ScoreMetric metric) {
    return metric.isShare()
        ? texts.get("result.columns.points", texts.formats().fixed(100 * loss, 1))
        : "+" + texts.formats().amount(BigDecimal.valueOf(loss).round(DIGITS).doubleValue());
  }
}
