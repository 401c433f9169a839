package io.trainyard.cli.dataset;

import io.trainyard.cli.label.LabelPresenter;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.contract.internal.label.LabelType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Describes in a few lines what the master understood of an upload. */
final class UploadSummaryText {
  static final int LABEL_WIDTH = 9;

  private static final int COLUMNS_SHOWN = 8;
  private static final int VALUES_SHOWN = 3;

  private final UploadPreview preview;
  private final Optional<DatasetKind.Axes> axes;
  private final List<String> lines = new ArrayList<>();

  private UploadSummaryText(UploadPreview preview) {
    this.preview = preview;
    this.axes = DatasetKind.named(preview.kind()).axes();
  }

  /**
   * The items, their classes, the columns that are not plainly numbers, and the notes and warnings,
   * which also name the columns that are left out.
   */
  static List<String> of(UploadPreview preview) {
    UploadSummaryText text = new UploadSummaryText(preview);
    DatasetText.examples(preview.kind(), preview.items())
        .ifPresentOrElse(text::examples, text::itemsAndLabel);
    text.columns();
    preview.warnings().forEach(warning -> text.add(DatasetText.labelOf(warning), warning));
    return text.lines;
  }

  private void add(String label, String text) {
    lines.add(Words.safe(("%-" + LABEL_WIDTH + "s").formatted(label) + text));
  }

  private void examples(String examples) {
    add("items", examples);
    add("test", "backtests on the latest values, which the network does not learn");
    add("label", preview.balance().get(0).name());
    Optional.ofNullable(preview.series()).ifPresent(series -> add("series", series.sentence()));
  }

  private void itemsAndLabel() {
    items();
    LabelType label = LabelType.of(preview);
    LabelPresenter presenter = LabelPresenter.of(label.kind());
    presenter
        .describe(label, preview.balance().stream().map(ClassCount::items).toList())
        .ifPresentOrElse(
            own -> add(own.name(), own.text()), () -> add(presenter.plural(), classes()));
  }

  private void items() {
    String count = QuantityFormat.count(preview.items());
    String items =
        axes.map(named ->
                "%s %s of %s"
                    .formatted(
                        count,
                        named.items(),
                        QuantityFormat.count(preview.itemShape().get(1), named.position())))
            .orElseGet(() ->
                count
                    + ", each with "
                    + DatasetText.item(
                        preview.kind(), preview.itemShape(), preview.learnedColumns()));
    add("items", items);
    add("test", test());
  }

  private String test() {
    if (preview.testItems() > 0) {
      return QuantityFormat.count(preview.testItems()) + " of them, which no run learns";
    }
    return Boolean.TRUE.equals(preview.foldsLearnAll())
        ? "a run with folds learns and tests all items in turn; other runs test on one in six"
        : "one item in six, which no run learns";
  }

  private List<String> textColumns() {
    return preview.tableColumns().stream()
        .filter(ColumnPreview::hasTexts)
        .map(ColumnPreview::name)
        .toList();
  }

  private String classes() {
    String column =
        preview.tableColumns().stream()
            .filter(candidate -> candidate.use() == ColumnUse.CLASS)
            .map(candidate -> " in " + candidate.name())
            .collect(Collectors.joining());
    List<ClassCount> balance = preview.balance();
    return balance.size()
        + column
        + ": "
        + some(
            balance,
            LabelPresenter.CLASSES_SHOWN,
            count -> count.name() + " " + QuantityFormat.count(count.items()));
  }

  private void columns() {
    axes.ifPresent(named -> add(named.rows(), Words.some(preview.columns(), COLUMNS_SHOWN)));
    if (!textColumns().isEmpty()) {
      add("texts", DatasetText.learnedAsText(textColumns()));
    }
    addGroup("words", with(ColumnUse.CATEGORY), UploadSummaryText::withValues);
    addGroup("yes/no", with(ColumnUse.YES_NO), ColumnPreview::name);
    addGroup("dates", with(ColumnUse.DATE), ColumnPreview::name);
    addGroup(
        "gaps",
        column -> column.gaps() > 0 && column.learned() && !column.hasTexts(),
        column -> column.name() + " (" + QuantityFormat.count(column.gaps(), "empty cell") + ")");
  }

  private static Predicate<ColumnPreview> with(ColumnUse use) {
    return column -> column.use() == use && !column.hasTexts();
  }

  private void addGroup(
      String label, Predicate<ColumnPreview> group, Function<ColumnPreview, String> text) {
    List<ColumnPreview> columns = preview.tableColumns().stream().filter(group).toList();
    if (!columns.isEmpty()) {
      add(label, some(columns, COLUMNS_SHOWN, text));
    }
  }

  private static String withValues(ColumnPreview column) {
    boolean few = column.values().size() == column.distinct() && column.distinct() <= VALUES_SHOWN;
    return column.name()
        + " ("
        + (few
            ? String.join(", ", column.values())
            : column.distinct()
                + (column.distinct() < ColumnPreview.MAX_COUNTED ? " values" : " or more values"))
        + ")";
  }

  private static <T> String some(List<T> all, int limit, Function<T, String> text) {
    return Words.some(all.stream().map(text).toList(), limit);
  }
}
