package io.trainyard.desktop.page.search;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.ButtonPlace;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.value.ChangeListener;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/** Starts a search for good hyperparameters, or shows one with its trials. */
public final class SearchPage extends Page {
  private static final int UPDATES_PER_REFRESH = 2;

  private final SearchViewModel viewModel;
  private final NewSearchForm form;
  private final SearchDetailsView details;
  private final StatePill state = new StatePill();
  private final Label problem = LabelFactory.wrapped("", "warning-text");
  private final Label notes = LabelFactory.optional("warning-text", "search-problem");
  private final Label owner = LabelFactory.muted("");
  private final Button pause;
  private final Button resume;
  private final Button cancel;
  private final Button remove;
  private final VBox node = new VBox(problem);
  private final ChangeListener<ClusterSnapshot> clusterListener =
      (property, before, now) -> clusterChanged();
  private int updates;
  private @Nullable String submittedBy;

  public SearchPage(PageContext context) {
    this(context, new SearchApi(context.connection()));
  }

  SearchPage(PageContext context, SearchApi api) {
    super(PageName.SEARCH, context);
    setContent(node);

    this.viewModel = new SearchViewModel(api, context.tasks(), context.notifications()::failed);
    this.form = new NewSearchForm(context, api, this::started);
    this.details = new SearchDetailsView(context);
    this.pause = command("pause", () -> viewModel.pause(texts.get("search.pause")));
    this.resume = command("resume", () -> viewModel.resume(texts.get("search.resume")));
    this.cancel = command("cancel", () -> confirm("search.cancel", viewModel::cancel));
    this.remove =
        command(
            "remove",
            () -> confirm("search.remove", action -> viewModel.remove(action, this::showList)));
    build();
    bind();
  }

  private Button command(String name, Runnable action) {
    return Buttons.withId(name + "-search", texts.get("search." + name), action);
  }

  private void build() {
    setBar(
        List.of(state, owner),
        List.of(new ButtonPlace(List.of(cancel, remove)), new ButtonPlace(List.of(pause, resume))));
    problem.getStyleClass().add("search-problem");
    StyleSheets.addTo(node, "chart/chart.css", "page/search/search.css");
    Nodes.collapseIfHidden(state, problem);
  }

  private void bind() {
    viewModel.opened().addListener((property, before, now) -> openedChanged(now));
    viewModel.refreshError().addListener((property, before, now) -> showRefreshError(now));
    showRefreshError(null);
    Stream.of(pause, resume, cancel, remove)
        .forEach(button -> button.disableProperty().bind(viewModel.busy()));
  }

  private void showRefreshError(@Nullable String error) {
    problem.setVisible(error != null);
    problem.setText(error == null ? "" : texts.get("search.old", error));
  }

  /** Selects a search; shows all models if it was deleted. */
  public void openSearch(String searchId) {
    context.snapshot().searches().stream()
        .filter(search -> search.searchId().equals(searchId))
        .findFirst()
        .ifPresentOrElse(viewModel::open, () -> viewModel.load(searchId, this::showList));
  }

  private void started(SearchView search) {
    viewModel.open(search);
    context.navigation().openSearch(search.searchId()); // So that Back can return to it.
  }

  private void showList() {
    context.navigation().open(PageName.MODELS);
  }

  private void showForm() {
    setTitle(texts.get("search.new"));
    form.open();
    owner.setText("");
    notes.setText("");
    state.setVisible(false);
    ButtonPlace.offer(actions(), List.of(), /* keep= */ false);
    replaceContent(form);
  }

  private void openedChanged(@Nullable SearchView now) {
    if (now == null) {
      return;
    }
    setTitle(SearchTexts.name(now));
    state.show(StatusTone.of(now.state()), texts.of("search.state.", now.state()));
    notes.setText(ReasonTexts.notes(texts, now.choice()));
    submittedBy = now.submittedBy();
    owner.setText(context.access().byline(submittedBy));
    state.setVisible(true);
    boolean mayChange = context.access().refusal(Route.SEARCH_CANCEL, "", submittedBy).isEmpty();
    ButtonPlace.offer(
        actions(), mayChange ? commandsFor(now.state()) : List.of(), /* keep= */ mayChange);
    details.show(now);
    replaceContent(details);
  }

  private List<Button> commandsFor(SearchState now) {
    return switch (now) {
      case RUNNING -> List.of(cancel, pause);
      case PAUSED -> List.of(cancel, resume);
      case FINISHED, CANCELLED -> List.of(remove);
    };
  }

  private void replaceContent(Node content) {
    if (!node.getChildren().contains(content)) {
      VBox.setVgrow(content, Priority.ALWAYS);
      node.getChildren().setAll(problem, notes, content);
      if (node.getScene() != null) {
        // Without it, the content of a new scroll pane is not in the window yet.
        node.applyCss();
        focus();
      }
    }
  }

  /** Asks before a command that cannot be undone. The question's keys begin with its key. */
  private void confirm(String key, Consumer<String> command) {
    String action = texts.get(key);
    String title = texts.get(key + ".title", title().getValue());
    Consumer<String> confirmed = viewModel.selection().guardAnswer(command);
    String text = context.access().naming(Stream.of(submittedBy), texts.get(key + ".text"));
    if (ConfirmationDialogs.ask(node, texts, title, text, action)) {
      confirmed.accept(action);
    }
  }

  /** Runs about once a second. */
  private void clusterChanged() {
    form.clusterChanged();
    SearchView opened = viewModel.opened().get();
    if (opened != null) {
      details.showProgress(opened);
    }
    if (updates++ % UPDATES_PER_REFRESH == 0) {
      viewModel.refresh();
    }
  }

  @Override
  public void onOpened() {
    if (viewModel.opened().get() != null) {
      viewModel.closeSearch();
      showForm();
    }
  }

  @Override
  public void onShown() {
    showForm();
    context.connection().snapshot().addListener(clusterListener);
    updates = 0;
    clusterChanged();
  }

  @Override
  public void onHidden() {
    context.connection().snapshot().removeListener(clusterListener);
    viewModel.closeSearch();
  }
}
