package io.trainyard.desktop.page.search;

import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.search.LiveRows.Row;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.function.Consumer;
import javafx.collections.ListChangeListener;
import javafx.collections.transformation.SortedList;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2OutlinedMZ;

/** All searches, newest first. */
final class SearchesTable {
  private final PageContext context;
  private final Translations texts;
  private final SearchTexts searchTexts;
  private final SearchesViewModel viewModel;
  private final Runnable create;
  private final TableView<Row<SearchView>> table = new TableView<>();

  /**
   * Creates the table.
   *
   * @param create opens the form for a new search
   */
  SearchesTable(
      PageContext context,
      SearchesViewModel viewModel,
      Consumer<SearchView> open,
      Runnable create) {
    this.context = context;
    this.texts = context.texts();
    this.searchTexts = new SearchTexts(texts);
    this.viewModel = viewModel;
    this.create = create;
    SortedList<Row<SearchView>> sorted = new SortedList<>(viewModel.rows().all());
    sorted.comparatorProperty().bind(table.comparatorProperty());
    table.setItems(sorted);
    table.setId("searches-table");
    table.setAccessibleText(texts.get("search.title"));
    table.setColumnResizePolicy(TableView.CONSTRAINED_RESIZE_POLICY_ALL_COLUMNS);
    table.getColumns().setAll(columns());
    RowOpening.enable(table, open);
    viewModel.loaded().addListener((property, before, now) -> showEmpty());
    // The focus comes before the first answer of the cluster.
    sorted.addListener(
        (ListChangeListener<Row<SearchView>>)
            change -> {
              boolean focused =
                  table.getScene() != null && table.getScene().getFocusOwner() == table;
              if (focused && table.getSelectionModel().isEmpty()) {
                table.getSelectionModel().selectFirst();
              }
            });
    showEmpty();
  }

  private List<TableColumn<Row<SearchView>, SearchView>> columns() {
    return List.of(
        RowColumns.text(texts.get("search.name"), 150, SearchTexts::name, "strong"),
        RowColumns.text(
            texts.get("search.model"),
            160,
            search -> RunTexts.model(search.model(), search.encoder())),
        RowColumns.text(texts.get("search.dataset"), 110, this::dataset),
        RowColumns.state(texts.get("search.column.state"), 104, searchTexts::state),
        RowColumns.number(texts.get("search.runs"), 84, SearchView::endedTrials, this::trials),
        RowColumns.score(ScoreTexts.usual(texts), 160, SearchView::bestScore),
        RowColumns.number(
            texts.get("search.column.submitted"),
            152,
            search -> search.submittedAt().toEpochMilli(),
            search -> texts.formats().dayAndTime(search.submittedAt())));
  }

  private String dataset(SearchView search) {
    return context.connection().snapshot().get().datasets().of(search.dataset(), null);
  }

  private String trials(SearchView search) {
    return texts.get("search.doneOfAll", search.endedTrials(), search.runs());
  }

  private void showEmpty() {
    table.setPlaceholder(
        viewModel.loaded().get()
            ? new EmptyStatePanel(
                Material2OutlinedMZ.TUNE,
                texts.get("search.none"),
                texts.get("search.noneHint"),
                Buttons.of(Material2AL.ADD, texts.get("search.new"), create))
            : LabelFactory.muted(texts.get("search.awaited")));
  }

  TableView<Row<SearchView>> node() {
    return table;
  }

  /** Selects a search if none is selected, so that Enter opens it. */
  void focus() {
    if (table.getSelectionModel().isEmpty()) {
      table.getSelectionModel().selectFirst();
    }
    table.requestFocus();
  }
}
