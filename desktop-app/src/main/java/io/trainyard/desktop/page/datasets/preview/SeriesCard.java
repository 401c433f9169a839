package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.dataset.ReadingOptions.Combine;
import io.trainyard.contract.dataset.ReadingOptions.Every;
import io.trainyard.contract.dataset.ReadingOptions.Missing;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.forecast.ForecastChart;
import io.trainyard.contract.forecast.SeriesPreview;
import io.trainyard.contract.forecast.SeriesPreview.Sample;
import io.trainyard.contract.internal.chart.ForecastSketch;
import io.trainyard.contract.internal.text.HolidayOption;
import io.trainyard.contract.internal.text.ReadingSentence;
import io.trainyard.desktop.chart.ForecastPlot;
import io.trainyard.desktop.control.ChoiceNames;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.StyleSheets;
import java.text.Collator;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The series that the rows of an upload became, and the choices that change them. */
final class SeriesCard extends VBox {
  private static final double PLOT_HEIGHT = 170;
  private static final double COUNTRY_WIDTH = 150;

  private final UploadPreviewViewModel viewModel;
  private final Translations texts;
  private final Label sentence = LabelFactory.wrapped("", "card-title");
  private final Label refusal = LabelFactory.wrapped("", "danger-text");
  private final ComboBox<Sample> sample = new ComboBox<>();
  private final CheckBox keepPartial;
  private final FlowPane choices = new FlowPane(12, 8);
  private final Map<ComboBox<String>, Function<ReadingOptions, @Nullable String>> boxes =
      new HashMap<>();
  private final ComboBox<String> region;
  private final ComboBox<String> each;
  private final TextField ownDates = new TextField();
  private HolidayOption holidays = HolidayOption.of("");
  private Map<String, String> regions = Map.of();
  private boolean showing;
  private boolean asked;

  SeriesCard(UploadPreviewViewModel viewModel, Translations texts, ActiveTheme theme) {
    this.viewModel = viewModel;
    this.texts = texts;
    getStylesheets().add(StyleSheets.sheet("chart/chart.css"));
    keepPartial = new CheckBox(texts.get("datasets.series.keepPartial"));
    keepPartial.setId("keepPartial");
    keepPartial.setOnAction(event -> choose("keepPartial", keepPartial.isSelected() ? "true" : ""));
    addChoice("every", Every.values(), ReadingOptions::every);
    addChoice("combine", Combine.values(), ReadingOptions::combine);
    each = add("idColumn", "derived", name -> name, name -> choose("idColumn", name));
    boxes.put(each, options -> viewModel.option("idColumn"));
    addChoice("missing", Missing.values(), ReadingOptions::missing);
    addCountries();
    region =
        add(
            "region",
            "derived",
            code -> regions.getOrDefault(code, code),
            code -> chooseCalendar(code.isEmpty() ? holidays.country() : code));
    region.setPrefWidth(COUNTRY_WIDTH);
    boxes.put(
        region, options -> regions.containsKey(holidays.calendar()) ? holidays.calendar() : "");
    addOwnDates();
    Label name = LabelFactory.muted(texts.get("result.forecast.series"));
    name.setLabelFor(sample);
    name.setMinWidth(USE_PREF_SIZE);
    name.visibleProperty().bind(sample.visibleProperty());
    Nodes.fillWidth(sentence);
    getChildren()
        .addAll(
            LabelFactory.line(8, sentence, name, sample),
            plot(theme),
            choices,
            keepPartial,
            refusal);
    Nodes.collapseIfHidden(
        this, name, sample, keepPartial, refusal, region.getParent(), each.getParent());
    getStyleClass().add("card");
    setMinHeight(USE_PREF_SIZE);
    viewModel.upload().addListener((o, before, now) -> show());
    // A refused choice gives way to what the preview has.
    viewModel.busy().addListener((o, before, now) -> show());
    viewModel.error().addListener((o, before, now) -> showRefusal());
    refusal.setVisible(false);
    show();
  }

  private Node plot(ActiveTheme theme) {
    ForecastPlot plot = new ForecastPlot(texts, theme);
    plot.setMinHeight(PLOT_HEIGHT);
    sample.setAccessibleText(texts.get("result.forecast.series"));
    sample.setConverter(new ChoiceNames<>(Sample::name));
    sample.setMinWidth(USE_PREF_SIZE);
    sample
        .valueProperty()
        .addListener((o, before, now) -> {
          if (now != null) {
            ForecastChart chart =
                new ForecastChart(
                    now.name(),
                    now.times(),
                    now.values(),
                    new ForecastChart.Part(0, List.of()),
                    List.of());
            plot.show(new ForecastSketch(chart, 0, now.times().size(), List.of()));
          }
        });
    return plot;
  }

  private void addChoice(
      String field, Enum<?>[] values, Function<ReadingOptions, @Nullable Enum<?>> chosen) {
    ComboBox<String> box =
        add(
            field,
            "derived",
            word -> texts.get("datasets.series." + field + "." + word),
            word -> choose(field, word));
    Stream.of(values).map(ReadingOptions::word).forEach(box.getItems()::add);
    boxes.put(box, options -> ReadingOptions.word(chosen.apply(options)));
  }

  private void addCountries() {
    Function<String, String> name = code -> Locale.of("", code).getDisplayCountry(texts.locale());
    ComboBox<String> box = add("holidays", "none", name, this::chooseCalendar);
    Stream.of(Locale.getISOCountries())
        .sorted(Comparator.comparing(name, Collator.getInstance(texts.locale())))
        .forEach(box.getItems()::add);
    box.setPrefWidth(COUNTRY_WIDTH);
    boxes.put(box, options -> holidays.country());
  }

  private void chooseCalendar(String code) {
    choose("holidays", new HolidayOption(code, holidays.dates()).text());
  }

  private void addOwnDates() {
    ownDates.setPromptText(texts.get("datasets.series.ownDates.example"));
    ownDates.setPrefWidth(2 * COUNTRY_WIDTH);
    ownDates.setOnAction(event -> {
      event.consume();
      chooseDates();
    });
    ownDates
        .focusedProperty()
        .addListener((o, before, now) -> {
          if (!now) {
            chooseDates();
          }
        });
    addLabelled("ownDates", ownDates);
  }

  private void chooseDates() {
    HolidayOption typed = HolidayOption.of(holidays.calendar() + "," + ownDates.getText());
    if (!typed.equals(holidays) && !viewModel.busy().get()) {
      choose("holidays", typed.text());
    }
  }

  /** Adds a box whose first entry is empty, and takes the option back. */
  private ComboBox<String> add(
      String field, String empty, Function<String, String> names, Consumer<String> action) {
    ComboBox<String> box = new ComboBox<>(FXCollections.observableArrayList(""));
    String none = texts.get("datasets.series." + empty);
    box.setConverter(new ChoiceNames<>(value -> value.isEmpty() ? none : names.apply(value)));
    box.valueProperty().addListener((o, before, now) -> chosenIn(box, action));
    box.setOnHidden(event -> chosenIn(box, action));
    addLabelled(field, box);
    return box;
  }

  private void addLabelled(String field, Node control) {
    Label name = LabelFactory.caption(texts.get("datasets.series." + field));
    name.setLabelFor(control);
    control.setId(field);
    control.setAccessibleText(name.getText());
    choices.getChildren().add(new VBox(4, name, control));
  }

  /** The arrow keys pass many entries of an open list, and only the last one is meant. */
  private void chosenIn(ComboBox<String> box, Consumer<String> action) {
    if (!showing && !box.isShowing() && !box.getValue().equals(box.getUserData())) {
      box.setUserData(box.getValue());
      action.accept(box.getValue());
    }
  }

  private void choose(String field, String value) {
    asked = true;
    viewModel.read(field, value);
  }

  private void showRefusal() {
    Optional<UploadPreviewViewModel.ControlError> error = viewModel.error().get();
    refusal.setVisible(asked && error.isPresent());
    error.ifPresent(problem -> refusal.setText(problem.text()));
    asked &= error.isEmpty();
  }

  /** Offers the columns whose values repeat, such as products or shops. */
  private void showColumns(UploadPreview preview) {
    Stream<String> repeating =
        preview.tableColumns().stream()
            .filter(column -> column.use() != ColumnUse.DATE && column.use() != ColumnUse.CLASS)
            .filter(
                column -> column.distinct() > 1 && column.distinct() < ColumnPreview.MAX_COUNTED)
            .map(ColumnPreview::name);
    List<String> names =
        Stream.concat(Stream.of("", viewModel.option("idColumn")), repeating).distinct().toList();
    Nodes.setIfChanged(each.getItems(), names);
    each.getParent().setVisible(names.size() > 1 && !ForecastChoice.isStacked(preview));
  }

  /** Refused dates stay in their field, to be corrected. */
  private void showHolidays(SeriesPreview series) {
    List<String> before = holidays.dates();
    holidays = HolidayOption.of(Objects.requireNonNullElse(series.chosen().holidays(), ""));
    if (!holidays.dates().equals(before)) {
      ownDates.setText(String.join(", ", holidays.dates()));
    }
    regions = Objects.requireNonNullElse(series.regions(), Map.of());
    List<String> codes = Stream.concat(Stream.of(""), regions.keySet().stream()).toList();
    Nodes.setIfChanged(region.getItems(), codes);
    region.getParent().setVisible(!regions.isEmpty());
  }

  private void show() {
    SeriesPreview series =
        viewModel.upload().get().map(staged -> staged.preview().series()).orElse(null);
    setVisible(series != null);
    if (series == null || viewModel.busy().get()) {
      return;
    }
    showing = true;
    sentence.setText(ReadingSentence.of(series.clauses(), texts.sentences()));
    if (!sample.getItems().equals(series.samples())) {
      sample.getItems().setAll(series.samples());
      sample.getSelectionModel().selectFirst();
    }
    sample.setVisible(series.samples().size() > 1);
    showHolidays(series);
    viewModel.upload().get().ifPresent(upload -> showColumns(upload.preview()));
    boxes.forEach((box, chosen) -> {
      box.setValue(Objects.requireNonNullElse(chosen.apply(series.chosen()), ""));
      box.setUserData(box.getValue());
    });
    keepPartial.setVisible(series.chosen().keepPartial() != null);
    keepPartial.setSelected(Boolean.TRUE.equals(series.chosen().keepPartial()));
    showing = false;
  }
}
