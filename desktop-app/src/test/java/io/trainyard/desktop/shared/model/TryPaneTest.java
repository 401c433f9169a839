package io.trainyard.desktop.shared.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.run.ModelType;
import io.trainyard.desktop.CutOffTexts;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.kind.picture.HandDrawing;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import io.trainyard.system.sound.PlainWav;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javafx.event.ActionEvent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tries one model, as the page of a run does, in the room that the smallest window has. */
class TryPaneTest {
  @TempDir Path folder;
  private final FakeModelApi api = new FakeModelApi();
  private final FakeWindow window = new FakeWindow();

  private TestMaster master;

  @BeforeEach
  void startMaster() throws IOException {
    master = new TestMaster();
  }

  @AfterEach
  void stopMaster() {
    master.close();
  }

  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
    WindowThread.get(() -> {
      StyleSheets.loadFonts();
      return true;
    });
  }

  @Test
  void offersNoInputUntilTheModelHasSaidWhatItTakes() throws Exception {
    api.details.put("run", FakeModelApi.tableDetails("run"));

    TryPane pane = WindowThread.get(() -> pane(Language.ENGLISH));

    assertThat(pane.lookup(".drawing-card")).isNull();
    assertThat(after(pane, () -> {})).contains("An invented row", "survived: 7");
  }

  @Test
  void marksAnUnreadableCellInsteadOfAnsweringUntilItIsCorrected() throws Exception {
    TryPane pane = ready(FakeModelApi.tableDetails("run"), Language.ENGLISH);
    TextField age = (TextField) pane.lookup(".row-form .text-field");

    assertThat(after(pane, () -> enter(age, "abc")))
        .contains("Cannot be read. Example: 22", "No answer: correct age, or leave it empty.")
        .doesNotContain("survived: 7");
    assertThat(age.getStyleClass()).contains("wrong");

    assertThat(after(pane, () -> enter(age, "35"))).contains("survived: 7");
    assertThat(age.getStyleClass()).doesNotContain("wrong");
  }

  @Test
  void asksAgainAfterAFailure() throws Exception {
    api.down = true;
    TryPane pane = ready(FakeModelApi.tableDetails("run"), Language.ENGLISH);
    Button retry = (Button) pane.lookup(".prediction-body .button");
    assertThat(retry.isVisible()).isTrue();
    api.down = false;

    assertThat(after(pane, retry::fire))
        .contains("survived: 7")
        .doesNotContain("No master answers.");
  }

  @Test
  void answersAWholeTableAndDeletesTheAnswersWhenClosed() throws Exception {
    TryPane pane = ready(FakeModelApi.tableDetails("run"), Language.ENGLISH);
    Path table = Files.writeString(folder.resolve("new.csv"), "name,age\nAnn,22\n");
    api.answersCsv =
        "name,age,prediction,probability,unfamiliar,notes\r\n'=Ann,300,yes,0.9,yes,\r\nBo,1,,,,Too short.\r\n"
            + "Cy,5,no,0.6,no,\r\n".repeat(AnsweredRowsView.MAX_ROWS);

    List<String> words = after(pane, () -> pane.open(List.of(table)));

    assertThat(words)
        .contains(
            "Answer: survived",
            "A note about the file.",
            "1,001 answers · 1 without an answer · 1 unlike the training data · the first 1,000 are shown; the saved file has all");
    TableView<?> rows = (TableView<?>) pane.lookup(".table-view");
    assertThat(rows.getColumns().stream().map(column -> String.valueOf(column.getCellData(0))))
        .containsExactly(
            "yes",
            new Translations(Language.ENGLISH).formats().percent(0.9),
            "unfamiliar",
            "=Ann",
            "300",
            "");
    assertThat(api.answersFile).exists();
    after(pane, pane::close);
    assertThat(api.answersFile).doesNotExist();
  }

  @Test
  void aModelOfPicturesAnswersATableOfPixels() throws Exception {
    TryPane pane = ready(photos(), Language.ENGLISH);
    Path table = Files.writeString(folder.resolve("test.csv"), "pixel0,pixel1\n0,255\n");
    api.answersCsv =
        "pixel0,pixel1,prediction,probability,unfamiliar,notes\r\n0,255,cat,0.9,no,\r\n";

    assertThat(after(pane, () -> pane.open(List.of(table)))).contains("A note about the file.");
    TableView<?> rows = (TableView<?>) pane.lookup(".table-view");
    assertThat(rows.getColumns().get(0).getCellData(0)).isEqualTo("cat");
  }

  @Test
  void saysWhatATableModelTakesWhenGivenAPicture() throws Exception {
    TryPane pane = ready(FakeModelApi.tableDetails("run"), Language.ENGLISH);
    Path picture = picture("cat-9.png");

    assertThat(after(pane, () -> pane.open(List.of(picture))))
        .contains(
            "This model cannot predict this kind of data. Fill in the form, or drop one table with its columns.");
  }

  @Test
  void answersAPictureThatWasDroppedBeforeTheModelWasLoaded() throws Exception {
    Path picture = picture("cat-9.png");
    TryPane pane = ready(FakeModelApi.tableDetails("run"), Language.ENGLISH);
    api.details.put("next", photos());
    WindowThread.get(() -> {
      pane.show(List.of(FakeModelApi.learning("next", ModelType.CNN, 1, 10L)));
      return pane;
    });

    assertThat(after(pane, () -> pane.open(List.of(picture)))).contains("cat-9.png");
    assertThat(((Label) pane.lookup(".answer")).getText()).isEqualTo("7");
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void showsTheWholeFileNamesOfSeveralPictures(Language language) throws Exception {
    TryPane pane = ready(photos(), language);
    String name = "a holiday picture with a very long name from the camera 7.png";
    List<Path> pictures = List.of(picture(name), picture("cat-9.png"));

    assertThat(after(pane, () -> pane.open(pictures))).contains(name, "cat-9.png");
    assertThat(WindowThread.get(() -> CutOffTexts.in(pane))).isEmpty();
  }

  @Test
  void saysThatAFolderHasNoPictures() throws Exception {
    TryPane pane = ready(photos(), Language.ENGLISH);
    Path empty = Files.createDirectory(folder.resolve("empty"));

    assertThat(after(pane, () -> pane.open(List.of(empty))))
        .anyMatch(text -> text.contains("contains no pictures"));
  }

  @Test
  void asksForRecordingsAndNotForAPicture() throws Exception {
    SeriesPreparation recordings =
        new SeriesPreparation(
            List.of(new Feature("x", 0, 1)), 64, SeriesSource.of(SeriesSource.Form.ROWS), null);
    TryPane pane = ready(details(recordings), Language.ENGLISH);
    assertThat(after(pane, () -> {})).contains("Your recordings").doesNotContain("Your image");
    api.answersCsv =
        "recording,prediction,probability,unfamiliar,notes\r\nrows 1-64,cat,0.9,no,\r\n";

    assertThat(after(pane, () -> pane.open(List.of(folder.resolve("walk.ts")))))
        .contains("cat", "Answer");
    assertThat(api.requests).containsExactly("predict run walk.ts");
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void drawsOneRecordingBelowItsAnswer(Language language) throws Exception {
    List<Feature> channels = List.of(new Feature("x", 0, 1), new Feature("y", 0, 1));
    SeriesSource source = SeriesSource.of(SeriesSource.Form.FILES);
    TryPane pane = ready(details(new SeriesPreparation(channels, 64, source, null)), language);
    Path file = Files.writeString(folder.resolve("up.csv"), "t,x,y\n0,1,5\n1,3,4\n2,2,7\n3,5,1\n");
    api.answersCsv = "recording,prediction,probability,unfamiliar,notes\r\nup.csv,cat,0.9,yes,\r\n";

    assertThat(after(pane, () -> pane.open(List.of(file))))
        .contains("cat", "x", "y", new Translations(language).sentences().get("unfamiliar.item"));
    assertThat(pane.lookup(".recording")).isNotNull();
    assertThat(pane.lookup(".table-view")).isNull();

    api.answersCsv += "up.csv,dog,0.9,no,\r\n";
    after(pane, () -> pane.open(List.of(file)));
    assertThat(pane.lookup(".recording")).isNull();
    assertThat(pane.lookup(".answer")).isNull();
    assertThat(pane.lookup(".table-view")).isNotNull();
  }

  @Test
  void answersEachTextFileOfAFolder() throws Exception {
    TextColumn review = new TextColumn("review", "A fine film.", true, 64, 20);
    TryPane pane =
        ready(
            details(
                new TablePreparation(
                    List.of(),
                    List.of("review"),
                    true,
                    null,
                    ",",
                    List.of(review),
                    null,
                    null,
                    null)),
            Language.ENGLISH);
    Path texts = Files.createDirectory(folder.resolve("texts"));
    Files.writeString(texts.resolve("review-8.txt"), "Dull.");

    assertThat(after(pane, () -> pane.open(List.of(texts)))).contains("review-8.txt");
  }

  @Test
  void drawsAndAnswersAClipAndListsTheWindowsOfALongerOne() throws Exception {
    TryPane pane =
        ready(details(new SoundPreparation(SoundPreparation.RATE, null, null)), Language.ENGLISH);
    Path clip = Files.write(folder.resolve("bark.ogg"), PlainWav.of(new float[8_000]));
    Path walk = Files.write(folder.resolve("walk.ogg"), PlainWav.of(new float[32_000]));
    api.answersCsv =
        """
        file,from,to,prediction,probability,unfamiliar,notes\r
        walk.ogg,0,1,cat,0.9,no,\r
        walk.ogg,1,2,dog,0.9,no,\r
        """;

    assertThat(after(pane, () -> pane.open(List.of(clip)))).contains("bark.ogg\nA note.", "0.5 s");
    assertThat(((Label) pane.lookup(".answer")).getText()).isEqualTo("7");

    assertThat(after(pane, () -> pane.open(List.of(walk))))
        .contains("2 answers", "From (s)", "To (s)");

    Path day = Files.write(folder.resolve("day.wav"), new byte[PictureUse.MAX_FILE_BYTES + 1]);
    assertThat(after(pane, () -> pane.open(List.of(day)))).contains("2 answers");
    assertThat(api.requests).filteredOn(asked -> asked.startsWith("clip")).hasSize(2);

    api.down = true;
    assertThat(after(pane, () -> pane.open(List.of(clip))))
        .contains("No master answers.")
        .doesNotContain("0.5 s");
    assertThat(((Label) pane.lookup(".answer")).getText()).isEmpty();
  }

  private static ModelDetails photos() {
    return details(PicturePreparation.of(PicturePreparation.Fit.PAD));
  }

  private static ModelDetails details(Preparation preparation) {
    return new ModelDetails(
        new ModelInputs("run", List.of("cat", "dog"), List.of(8, 8), preparation),
        List.of(),
        Map.of());
  }

  @Test
  void saysWhereTheModelLooksAndShowsItsLayersOnlyWhileThePaneIsSeen() throws Exception {
    TryPane pane = ready(ModelDetails.UNKNOWN, Language.ENGLISH);
    List<Path> file = List.of(picture("seven.png"));

    assertThat(after(pane, () -> pane.open(file)))
        .anyMatch(text -> text.matches("Orange speaks for .7., .* 91.* becomes 40.*"));
    api.flat = true;
    assertThat(
            after(
                pane,
                () -> pane.show(List.of(FakeModelApi.learning("run", ModelType.MLP, 1, 20L)))))
        .anyMatch(text -> text.startsWith("No single part decides"));
    assertThat(after(pane, () -> ((ToggleButton) pane.lookup("#try-activations")).fire()))
        .contains("conv1", "32 channels, the first 2 shown", "3 units");
    after(pane, () -> pane.setVisible(false));
    after(pane, () -> pane.show(List.of(FakeModelApi.learning("run", ModelType.MLP, 1, 30L))));
    after(
        pane,
        () -> {
          // The window takes a page that is not shown out of its scene.
          pane.getScene().setRoot(new StackPane());
          pane.setVisible(true);
        });

    assertThat(api.explanations)
        .containsExactly(
            "explain run step 1",
            "explain run step 2",
            "explain run step 1",
            "explain run step 2",
            "activations run");
  }

  private Path picture(String name) throws IOException {
    return Files.write(folder.resolve(name), HandDrawing.EMPTY.png());
  }

  private static void enter(TextField field, String text) {
    field.setText(text);
    field.fireEvent(new ActionEvent());
  }

  private TryPane ready(ModelDetails details, Language language) throws Exception {
    api.details.put("run", details);
    TryPane pane = WindowThread.get(() -> pane(language));
    after(pane, () -> {});
    return pane;
  }

  private TryPane pane(Language language) {
    TryPane pane =
        new TryPane(
            new DatasetChanges(
                window.context(language, new FakeConnection(master.client()), folder)),
            api);
    StyleSheets.apply(new Scene(new StackPane(pane), 760, 340), Theme.LIGHT);
    pane.show(List.of(FakeModelApi.learning("run", ModelType.MLP, 1, 10L)));
    return pane;
  }

  /** The texts of the pane when the action and its tasks are done. */
  private List<String> after(TryPane pane, Runnable action) throws Exception {
    return WindowThread.get(() -> {
      action.run();
      window.tasks().doAll();
      // The first layout tells the grid its width.
      for (int i = 0; i < 3; i++) {
        pane.getParent().applyCss();
        pane.getParent().layout();
      }
      return pane.lookupAll(".label").stream().map(label -> ((Label) label).getText()).toList();
    });
  }
}
