package io.trainyard.node.report;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ColumnImportance;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.ThresholdCurve;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The values of the template {@code page}. Each section has a template and a record of values, and
 * is null if it has nothing to show. Templates call these methods by name.
 */
record ReportPage(ReportContent content, List<LayerView> layers, String version) {
  static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  static String of(ReportContent content, List<LayerView> layers, String version) {
    return ReportTemplates.fill(new ReportPage(content, layers, version));
  }

  String finished() {
    return TIME.format(Objects.requireNonNullElse(content.run().endedAt(), content.run().since()));
  }

  boolean showsItems() {
    return mistakes() != null
        || objects() != null
        || doubtful() != null
        || !content.assessment().forecasts().isEmpty();
  }

  VerdictSection verdict() {
    return new VerdictSection(content);
  }

  @Nullable ForecastSection forecasts() {
    return ForecastSection.of(content);
  }

  SetupSection setup() {
    return new SetupSection(content);
  }

  @Nullable LayerSection network() {
    return layers.isEmpty() ? null : new LayerSection(layers);
  }

  @Nullable LearningSection learning() {
    return content.epochs().isEmpty() ? null : new LearningSection(content);
  }

  @Nullable ClassSection classes() {
    Assessment assessment = content.assessment();
    Optional<List<List<Integer>>> ofVerdict = assessment.confusionMatrix();
    return assessment.classes().isEmpty()
        ? null
        : new ClassSection(
            content.label(),
            assessment.classes(),
            ofVerdict.orElse(content.result().confusion()),
            ofVerdict.isPresent());
  }

  @Nullable ThresholdSection threshold() {
    ThresholdCurve curve = content.assessment().curve();
    return curve == null || curve.points().isEmpty()
        ? null
        : new ThresholdSection(curve, content.threshold());
  }

  @Nullable NumberSection numbers() {
    return NumberSection.of(content);
  }

  @Nullable ColumnSection columns() {
    List<ColumnImportance> columns = content.assessment().importance();
    return columns.isEmpty() ? null : new ColumnSection(columns, content.label());
  }

  @Nullable ItemCards mistakes() {
    List<AssessedItem> items = content.assessment().mistakes().items();
    return items.isEmpty() || content.kind().hasBoxes() ? null : new ItemCards(items);
  }

  @Nullable ObjectSection objects() {
    List<AssessedItem> items = content.assessment().mistakes().items();
    return items.isEmpty() || !content.kind().hasBoxes() ? null : new ObjectSection(items);
  }

  @Nullable DoubtfulSection doubtful() {
    ItemPage page = content.assessment().doubtfulLabels();
    return page.items().isEmpty()
        ? null
        : new DoubtfulSection(page, content.assessment().mistakes());
  }
}
