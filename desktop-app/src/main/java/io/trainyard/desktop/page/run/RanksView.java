package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RankMetrics;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.shared.curves.ScriptCurves;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** The tab Ranks of a script: where each rank runs, its load, and where the time goes. */
final class RanksView extends ScrollPane {
  private static final List<String> COLUMNS =
      List.of("rank", "computer", "processors", "memory", "waits", "files");

  /** Below this share of the time, no rank is named as the slowest. */
  private static final double NOTABLE_WAIT = 0.1;

  private final Translations texts;
  private final Label verdict = LabelFactory.wrapped("");
  private final GridPane table = new GridPane(36, 10);
  private List<List<String>> shown = List.of();

  RanksView(Translations texts) {
    this.texts = texts;
    VBox card =
        new VBox(
            16, verdict, table, LabelFactory.wrapped(texts.get("script.ranks.hint"), "field-hint"));
    card.getStyleClass().add("run-card");
    table.setPadding(new Insets(10, 0, 10, 0));
    setContent(card);
    setFitToWidth(true);
  }

  /** Returns the workers of the last attempt; none unless it is a script with ranks. */
  static List<RankPlace> placesOf(RunView run) {
    List<RankPlace> places = run.attempts().isEmpty() ? null : run.attempts().getLast().places();
    return places == null || optionsOf(run).isEmpty() ? List.of() : places;
  }

  private static Optional<RankOptions> optionsOf(RunView run) {
    return Optional.ofNullable(run.script()).map(it -> it.spec().job()).map(ScriptJob::ranks);
  }

  void show(RunView run, ScriptCurves curves) {
    List<RankPlace> places = placesOf(run);
    if (places.isEmpty()) {
      return;
    }
    RankOptions ranks = optionsOf(run).orElseThrow();
    List<String> computers =
        places.stream()
            .flatMap(place -> Collections.nCopies(ranks.processes(), place.computer()).stream())
            .toList();
    List<ScriptFile> files = Objects.requireNonNull(run.script()).files();
    verdict.setText(verdict(run, computers, curves));
    fill(
        IntStream.range(0, computers.size())
            .mapToObj(rank ->
                row(rank, computers.get(rank), rank % ranks.processes() == 0, files, curves))
            .toList());
  }

  private String verdict(RunView run, List<String> computers, ScriptCurves curves) {
    Double link = curves.last(RankMetrics.LINK);
    Double gain = curves.last(RankMetrics.SPEED_UP);
    if (link == null || gain == null) {
      return texts.get("script.ranks.unmeasured");
    }
    List<Double> waits =
        IntStream.range(0, computers.size())
            .mapToObj(rank -> Objects.requireNonNullElse(curves.last(RankMetrics.waits(rank)), 0.0))
            .toList();
    int slowest = waits.indexOf(Collections.min(waits));
    ScriptJob job = Objects.requireNonNull(Objects.requireNonNull(run.script()).spec().job());
    boolean alone = job.gpus() == 0 && Set.copyOf(computers).size() == 1;
    return (alone ? texts.get("script.ranks.alone") : texts.get("script.ranks.gain", gain))
        + " "
        + texts.get("script.ranks.link", texts.formats().percent(link))
        + (Collections.max(waits) > NOTABLE_WAIT
            ? " " + texts.get("script.ranks.slowest", slowest, computers.get(slowest))
            : "");
  }

  /** The ranks of a worker have one load and one folder, which stand with the first of them. */
  private List<String> row(
      int rank, String computer, boolean first, List<ScriptFile> files, ScriptCurves curves) {
    LocalFormats formats = texts.formats();
    String above = texts.get("script.ranks.above");
    long kept = files.stream().filter(file -> RankPlace.rankOf(file.name()) == rank).count();
    return List.of(
        Integer.toString(rank),
        computer,
        first ? value(curves.last(RankMetrics.processors(rank)), formats::percent) : above,
        first
            ? value(
                curves.last(RankMetrics.memory(rank)), mb -> formats.bytes(Math.round(1e6 * mb)))
            : above,
        value(curves.last(RankMetrics.waits(rank)), formats::percent),
        first ? formats.integer(kept) : above);
  }

  private static String value(@Nullable Double value, DoubleFunction<String> format) {
    return value == null ? LocalFormats.NONE : format.apply(value);
  }

  private void fill(List<List<String>> rows) {
    if (!rows.equals(shown)) {
      shown = rows;
      table.getChildren().clear();
      table.addRow(
          0,
          COLUMNS.stream()
              .map(column -> LabelFactory.caption(texts.get("script.ranks." + column)))
              .toArray(Node[]::new));
      for (List<String> row : rows) {
        table.addRow(table.getRowCount(), row.stream().map(LabelFactory::of).toArray(Node[]::new));
      }
    }
  }
}
