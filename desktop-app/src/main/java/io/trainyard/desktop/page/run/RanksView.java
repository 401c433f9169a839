package io.trainyard.desktop.page.run;

import io.trainyard.contract.internal.facts.RankSentences;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RankMetrics;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.shared.curves.ScriptCurves;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.ScriptTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/** The tab Ranks of a script: where each rank runs, its load, and where the time goes. */
final class RanksView extends ScrollPane {
  private static final List<String> COLUMNS =
      List.of("rank", "computer", "processors", "memory", "waits", "files");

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

  void show(RunView run, ScriptCurves curves) {
    RankSentences.of(run, texts.sentences()).ifPresent(ranks -> show(ranks, run, curves));
  }

  private void show(RankSentences ranks, RunView run, ScriptCurves curves) {
    List<String> computers = ranks.computers();
    int processes = ranks.ranks().processes();
    List<ScriptFile> files = Objects.requireNonNull(run.script()).files();
    verdict.setText(
        ranks.verdict(curves::last).orElseGet(() -> texts.get("script.ranks.unmeasured")));
    fill(
        IntStream.range(0, computers.size())
            .mapToObj(rank -> row(rank, computers.get(rank), rank % processes == 0, files, curves))
            .toList());
  }

  /** The ranks of a worker have one load and one folder, which stand with the first of them. */
  private List<String> row(
      int rank, String computer, boolean first, List<ScriptFile> files, ScriptCurves curves) {
    String above = texts.get("script.ranks.above");
    long kept = files.stream().filter(file -> RankPlace.rankOf(file.name()) == rank).count();
    return List.of(
        Integer.toString(rank),
        computer,
        first ? value(RankMetrics.processors(rank), curves) : above,
        first ? value(RankMetrics.memory(rank), curves) : above,
        value(RankMetrics.waits(rank), curves),
        first ? texts.formats().integer(kept) : above);
  }

  private String value(String metric, ScriptCurves curves) {
    Double last = curves.last(metric);
    return last == null ? LocalFormats.NONE : new ScriptTexts(texts).value(metric, last);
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
