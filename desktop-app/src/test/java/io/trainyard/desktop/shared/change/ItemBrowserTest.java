package io.trainyard.desktop.shared.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.dataset.ItemList;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.SamplePhotos;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A dataset of 100,000 photos of the class a, for each of which the model answers b. */
class ItemBrowserTest {
  private static final String ITEMS = "/api/v1/datasets/id/items";
  private static final int TOTAL = 100_000;
  private static final ItemFilter ANSWERED = new ItemFilter(null, null, "a", null, null);

  @TempDir Path folder;
  private ChangedDataset own;
  private ItemBrowser browser;
  private boolean photos = true;
  private boolean down;
  private volatile Function<String, Object> answers = this::page;

  @BeforeEach
  @SuppressWarnings("NullAway.Init") // Initialized on the JavaFX thread.
  void open() throws Exception {
    own = new ChangedDataset(folder, SampleOptions.photos());
    own.master.onQuery(ITEMS, query -> answers.apply(query));
    own.act(() -> {
      browser = new ItemBrowser(own.changes);
      VBox.setVgrow(browser, Priority.ALWAYS);
      own.page.getChildren().add(browser);
    });
    act(() -> browser.show("id", List.of("a", "b"), ANSWERED));
  }

  @AfterEach
  void close() {
    own.close();
  }

  private Object page(String query) {
    int offset = Integer.parseInt(query.replaceAll(".*offset=(\\d+).*", "$1"));
    int limit = Integer.parseInt(query.replaceAll(".*limit=(\\d+).*", "$1"));
    String png =
        photos && !query.contains("brief")
            ? Base64.getEncoder().encodeToString(SamplePhotos.png(1))
            : null;
    IntFunction<ItemSample> item =
        at ->
            new ItemSample(
                "a",
                png,
                null,
                null,
                at + ".png",
                null,
                photos ? null : Map.of("age", "age " + at),
                null,
                null,
                null);
    return down
        ? Problem.of(ErrorCode.INTERNAL, "It broke.")
        : new ItemList(
            "id",
            TOTAL,
            IntStream.range(offset, Math.min(TOTAL, offset + limit))
                .mapToObj(at ->
                    new ItemList.Item("training", at, item.apply(at), "b", 0.9, at == 1, List.of()))
                .toList());
  }

  /** Cells ask for their items while they are laid out. */
  private void act(Runnable action) throws Exception {
    own.act(action);
    own.act(() -> {});
    own.act(() -> {});
  }

  private void press(KeyCode key, boolean shift) throws Exception {
    act(() ->
        browser
            .lookup(".item-grid")
            .fireEvent(
                new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, shift, false, false, false)));
  }

  private Map<String, Decision> decisions() {
    return own.changes.draft().get().decisions();
  }

  @Test
  void goesToTheEndWithoutLoadingWhatLiesBetween() throws Exception {
    assertThat(own.texts()).contains("100,000 items", "0.png", "a (doubtful)");

    press(KeyCode.RIGHT, false);
    press(KeyCode.END, false);

    assertThat(own.texts()).contains("99999.png").doesNotContain("0.png");
    assertThat(own.master.requests())
        .filteredOn(request -> request.endsWith(ITEMS))
        .hasSizeLessThan(5);
  }

  @Test
  void relabelsARangeThatWasNeverShownInOneStepOfUndo() throws Exception {
    act(() -> ((ItemGrid) browser.lookup(".item-grid")).selection().selectFirst(5000));

    press(KeyCode.NUMPAD2, false);

    assertThat(decisions()).hasSize(5000).containsKey("training:4999");
    assertThat(decisions().values()).allMatch(decision -> "b".equals(decision.label()));
    act(own.changes::undo);
    assertThat(decisions()).isEmpty();
  }

  @Test
  void tooManyItemsAtOnceAreRefused() throws Exception {
    act(() -> ((Button) browser.lookup(".items-all")).fire());
    act(() -> ((Button) browser.lookup(".items-leaveOut")).fire());

    assertThat(decisions()).isEmpty();
    assertThat(own.window.notifications())
        .extracting(notification -> notification.title())
        .containsExactly("Select at most 10,000 items");
  }

  @Test
  void eachKeyDecidesAndPassesTheSelectionOn() throws Exception {
    for (KeyCode key :
        List.of(KeyCode.RIGHT, KeyCode.ENTER, KeyCode.K, KeyCode.DELETE, KeyCode.DIGIT1)) {
      press(key, false);
    }

    assertThat(decisions().values())
        .extracting(Decision::action)
        .containsExactly(
            Decision.Action.LABEL,
            Decision.Action.CONFIRM,
            Decision.Action.LEAVE_OUT,
            Decision.Action.CONFIRM);
    assertThat(own.texts()).contains("Now b", "Left out");
  }

  @Test
  void takingAnswersInBulkKeepsEarlierDecisions() throws Exception {
    press(KeyCode.RIGHT, false);
    press(KeyCode.DELETE, false);
    press(KeyCode.RIGHT, false);
    press(KeyCode.HOME, true);

    act(() -> ((Button) browser.lookup(".items-accept")).fire());

    assertThat(own.texts()).contains("Not saved yet: 2 labels corrected · 1 left out");
  }

  @Test
  void rowsHaveTheirCellsAndFiltersReachTheMaster() throws Exception {
    photos = false;

    act(() -> ((ComboBox<?>) browser.lookup(".items-only")).getSelectionModel().select(2));

    assertThat(own.master.query(ITEMS)).contains("model=a", "only=DOUBTFUL");
    assertThat(own.texts()).contains("age", "age 3", "b · 90 %");
  }

  @Test
  void aPageThatFailsSaysWhy() throws Exception {
    down = true;
    press(KeyCode.RIGHT, false);
    press(KeyCode.END, false);

    assertThat(own.texts()).contains("It broke.", "Try again");
  }

  @Test
  void aTagIsGivenOrTakenAndOtherTagsStay() {
    LabelSet tags = new LabelSet(List.of("a", "b", "c"), true);

    assertThat(tags.changedAlike("c", "a", "a|b")).isEqualTo("c|b");
    assertThat(tags.changedAlike("b|c", "a|b", "a")).isEqualTo("c");
  }

  @Test
  void tryingAgainKeepsThePlaceAndTheSelection() throws Exception {
    down = true;
    press(KeyCode.RIGHT, false);
    press(KeyCode.END, false);
    down = false;

    act(() ->
        browser.getChildren().stream()
            .filter(Button.class::isInstance)
            .forEach(node -> ((Button) node).fire()));

    assertThat(own.texts()).contains("99999.png").doesNotContain("It broke.");
  }

  @Test
  void keepingLabelsInBulkKeepsCorrections() throws Exception {
    press(KeyCode.RIGHT, false);
    press(KeyCode.ENTER, false);
    press(KeyCode.HOME, true);

    press(KeyCode.K, false);

    assertThat(decisions().values())
        .extracting(Decision::action)
        .containsExactly(Decision.Action.LABEL, Decision.Action.CONFIRM);
  }

  @Test
  void showsTheItemsOfADeletedModelWithoutAnswers() throws Exception {
    answers =
        query ->
            query.contains("model=") ? Problem.of(ErrorCode.MODEL_NOT_FOUND, "Gone.") : page(query);

    act(() -> browser.show("id", List.of("a", "b"), ANSWERED));

    assertThat(own.master.query(ITEMS)).doesNotContain("model=");
    assertThat(own.texts()).contains("0.png").doesNotContain("Gone.");
  }

  @Test
  void rowsHaveAColumnForAnswersThatComeLater() throws Exception {
    ItemSample row =
        new ItemSample(
            "0",
            null,
            null,
            null,
            null,
            null,
            Map.of("died", "0", "kids", "0", "note", ""),
            null,
            null,
            null);
    answers =
        query ->
            new ItemList(
                "id",
                1,
                List.of(new ItemList.Item("training", 0, row, null, null, false, List.of())));

    act(() -> browser.show("id", List.of("0", "1"), ANSWERED));

    assertThat(own.texts()).contains("Answer", "kids", "note");
  }

  @Test
  void forgetsPagesThatWereLeftLongAgo() throws Exception {
    ItemGrid grid = (ItemGrid) browser.lookup(".item-grid");
    for (int page = 1; page <= 15; page++) {
      int index = page * 100;
      act(() -> grid.moveTo(index, false));
    }

    act(() -> assertThat(grid.source().at(100)).isEmpty());
  }
}
