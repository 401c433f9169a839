package io.trainyard.desktop.page.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.client.DatasetNames;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.facts.SettingNote;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.page.DialogAnswers;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchPageTest {
  @TempDir Path folder;

  private final FakeWindow window = new FakeWindow();
  private final FakeSearchApi api = new FakeSearchApi();
  private final TestMaster master = new TestMaster();
  private final FakeConnection cluster = new FakeConnection(master.client());
  private SearchPage page;
  private Stage stage;

  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
  }

  @BeforeEach
  @SuppressWarnings("NullAway.Init") // Initialized on the JavaFX thread.
  void open() throws Exception {
    api.searches.add(
        ExampleSearches.search("wide", SearchState.RUNNING, 30, ExampleSearches.trials(30)));
    api.searches.add(
        ExampleSearches.search("first", SearchState.FINISHED, 9, ExampleSearches.trials(9)));
    WindowThread.get(() -> {
      page = new SearchPage(window.context(cluster, folder), api);
      VBox root = new VBox(page.node());
      root.getChildren().addAll(page.actions());
      stage = new Stage();
      stage.setScene(new Scene(root, 900, 700));
      StyleSheets.apply(stage.getScene(), Theme.DARK);
      stage.show();
      page.onShown();
      window.tasks().doAll();
      return page;
    });
  }

  @AfterEach
  void close() throws Exception {
    WindowThread.get(() -> {
      page.close();
      stage.close();
      return page;
    });
    master.close();
  }

  @Test
  void keepsTheSelectedTrialWhenTheSearchGoesOn() throws Exception {
    Object selected =
        WindowThread.get(() -> {
          openSearch(0);
          TableView<?> trials = table("#trials-table");
          trials.getSelectionModel().select(4);
          Object before = trials.getSelectionModel().getSelectedItem();
          api.searches.set(
              0,
              ExampleSearches.search("wide", SearchState.RUNNING, 40, ExampleSearches.trials(40)));
          cluster.setRuns();
          cluster.setRuns();
          window.tasks().doAll();
          assertThat(trials.getItems()).hasSize(40);
          assertThat(trials.getSelectionModel().getSelectedItem()).isSameAs(before);
          return before;
        });

    assertThat(selected).isNotNull();
  }

  @Test
  void anotherSearchHasItsBestTrialFirstAgain() throws Exception {
    WindowThread.get(() -> {
      openSearch(0);
      table("#trials-table").getSortOrder().clear();
      openSearch(1);
      return assertThat(table("#trials-table").getSortOrder().getFirst().getText())
          .isEqualTo("Validation accuracy");
    });
  }

  @Test
  void opensTheBestRunFromTheTableAndFromItsButton() throws Exception {
    String best = Objects.requireNonNull(api.searches.get(0).bestRunId());

    WindowThread.get(() -> {
      openSearch(0);
      button("#open-best").fire();
      table("#trials-table").getSelectionModel().selectFirst();
      return enter(table("#trials-table"));
    });

    assertThat(window.opened()).containsExactly(best, best);
  }

  @Test
  void showsLabelAndCommandOfTheBestModelAtTheEnd() throws Exception {
    List<String> running = WindowThread.get(() -> openSearch(0));

    List<String> finished = WindowThread.get(() -> openSearch(1));

    assertThat(running).contains("28 of 30").doesNotContain("first-best");
    assertThat(finished).contains("first-best");
    assertThat(WindowThread.get(() -> button("#copy-command").getParent().isVisible())).isTrue();
    assertThat(WindowThread.get(() -> button("#pause-search").isDisabled())).isTrue();
  }

  @Test
  void showsThatASettingHasNoEffect() throws Exception {
    var choice = ModelChoice.of(List.of(SettingNote.IDLE_ADAMW.reason()));
    var search = (ObjectNode) Json.tree(Json.bytes(api.searches.get(0)));
    api.searches.set(0, Json.read(Json.bytes(search.putPOJO("choice", choice)), SearchView.class));

    assertThat(WindowThread.get(() -> openSearch(0))).contains(choice.reason());
  }

  @Test
  void cancelsOnlyAfterAConfirmation() throws Exception {
    WindowThread.get(() -> openSearch(0));
    for (int answer : new int[] {1, 0}) {
      assertThat(api.commands).isEmpty();
      Platform.runLater(() -> fire("#cancel-search")); // Returns when the dialog is closed.
      WindowThread.get(() -> answer(answer));
    }
    WindowThread.get(() -> {
      window.tasks().doAll();
      return page;
    });

    assertThat(api.commands).containsExactly("cancel id-wide");
  }

  @Test
  void deletesAnEndedSearchAndReturnsToTheList() throws Exception {
    WindowThread.get(() -> openSearch(1));
    Platform.runLater(() -> fire("#remove-search"));
    WindowThread.get(() -> answer(0));
    WindowThread.get(() -> {
      window.tasks().doAll();
      return page;
    });

    assertThat(api.commands).containsExactly("remove id-first");
    assertThat(window.opened()).containsExactly("MODELS");
  }

  @Test
  void showsTheClustersErrorBesideItsFieldAndOpensTheStartedSearch() throws Exception {
    api.refusal =
        TrainyardException.ofField(
            ErrorCode.INVALID_HYPERPARAMETER, "dropout", "dropout must be below 0.9.");
    List<String> refused =
        WindowThread.get(() -> {
          fire("#start-search");
          window.tasks().doAll();
          return words();
        });
    assertThat(refused).contains("dropout must be below 0.9.");

    api.refusal = null;
    WindowThread.get(() -> {
      fire("#start-search");
      window.tasks().doAll();
      return page;
    });

    assertThat(api.submitted).hasSize(1);
    assertThat(WindowThread.get(() -> page.title().getValue())).isEqualTo("new");
  }

  @Test
  void aNewSearchOpensOnTheNewestDataset() throws Exception {
    api.datasets.add(Objects.requireNonNull(SampleOptions.photos().dataset()));
    WindowThread.get(() -> {
      page.onHidden();
      page.onShown();

      window.tasks().doAll();
      words();
      fire("#start-search");
      window.tasks().doAll();
      return page;
    });

    assertThat(api.submitted).extracting(SearchRequest::dataset).containsExactly("own");
  }

  @ParameterizedTest
  @CsvSource({"Start, 120", "Search for 10, 10"})
  void asksBeforeALongSearchAndKeepsTheFormAfterCancel(String reply, int minutes) throws Exception {
    WindowThread.get(() -> {
      words();
      TextField limit = (TextField) page.node().lookup("#search-minutes").lookup(".text-field");
      limit.setText("120");
      fire("#start-search");
      assertThat(DialogAnswers.answer("Cancel", window.tasks()::doAll))
          .contains("This takes about 2 hours");
      assertThat(api.submitted).isEmpty();
      assertThat(limit.getText()).isEqualTo("120");

      fire("#start-search");
      return DialogAnswers.answer(reply, window.tasks()::doAll);
    });

    assertThat(api.submitted).extracting(SearchRequest::minutes).containsExactly(minutes);
    assertThat(window.failures()).isEmpty();
  }

  private List<String> openSearch(int row) {
    cluster.setSnapshot(
        new ClusterSnapshot(
            null,
            null,
            List.of(),
            api.searches,
            DatasetNames.NONE,
            Instant.EPOCH,
            ClusterSnapshot.HOST));
    page.openSearch(api.searches.get(row).searchId());
    window.tasks().doAll();
    return words();
  }

  private List<String> words() {
    stage.getScene().getRoot().applyCss();
    stage.getScene().getRoot().layout();
    return page.node().lookupAll(".label").stream()
        .filter(label -> label.isVisible() && label instanceof Label)
        .map(label -> ((Label) label).getText())
        .toList();
  }

  private static boolean answer(int button) {
    DialogPane dialog =
        Window.getWindows().stream()
            .map(shown -> shown.getScene().getRoot())
            .filter(DialogPane.class::isInstance)
            .map(DialogPane.class::cast)
            .findFirst()
            .orElseThrow();
    ((Button) dialog.lookupButton(dialog.getButtonTypes().get(button))).fire();
    return true;
  }

  private static boolean enter(Node on) {
    on.fireEvent(
        new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
    return true;
  }

  private boolean fire(String id) {
    button(id).fire();
    return true;
  }

  private Button button(String id) {
    return (Button) Objects.requireNonNull(stage.getScene().lookup(id), id);
  }

  private TableView<?> table(String id) {
    return (TableView<?>) Objects.requireNonNull(stage.getScene().lookup(id), id);
  }
}
