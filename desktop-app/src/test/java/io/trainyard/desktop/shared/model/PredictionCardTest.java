package io.trainyard.desktop.shared.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.ModelInputs;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.run.ModelType;
import io.trainyard.desktop.task.ManualTaskExecutor;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;
import javafx.scene.text.Text;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PredictionCardTest {
  /** With four models in the smallest window. */
  private static final double NARROWEST = 142;

  private final FakeModelApi api = new FakeModelApi();
  private final ManualTaskExecutor held = new ManualTaskExecutor();

  @BeforeAll
  static void toolkit() throws Exception {
    CompletableFuture<Boolean> up = new CompletableFuture<>();
    try {
      Platform.startup(() -> up.complete(true));
    } catch (IllegalStateException e) {
      up.complete(false); // Another test has already started it.
    }
    up.get(60, TimeUnit.SECONDS);
    Platform.setImplicitExit(false);
  }

  @Test
  void showsWhyTheInputsAreMissingUntilTheyAreLoadedAgain() throws Exception {
    api.detailsProblem = new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "No master answers.");
    PredictionCard card = onWindow(this::loadedCard);
    assertThat(words(card)).contains("No master answers.");
    assertThat(retry(card).isVisible()).isTrue();

    api.detailsProblem = null;
    boolean visible =
        onWindow(() -> {
          retry(card).fire();
          held.doAll();
          return retry(card).isVisible();
        });

    assertThat(visible).isFalse();
    assertThat(words(card)).doesNotContain("No master answers.");
  }

  @Test
  void narrowCardsShowTheEndsOfLongNames() throws Exception {
    List<String> names =
        onWindow(() ->
            Stream.of("small-batch-low-rate-1", "small-batch-low-rate-2")
                .map(run -> shownName(run, NARROWEST))
                .toList());

    assertThat(names.get(0)).startsWith("mnist-small").endsWith("1");
    assertThat(names.get(1)).startsWith("mnist-small").endsWith("2");
  }

  @Test
  void theAnswerIsTheGivenTagsAndNotTheLikeliest() throws Exception {
    ModelRow row = ModelRow.finished(FakeModelApi.model("a", ModelType.MLP, 0.97));
    PredictionViewModel prediction = new PredictionViewModel(row, api, held.tasks());
    onWindow(() -> {
      PredictionCard card =
          new PredictionCard(prediction, 0, new Translations(Language.ENGLISH), () -> {});
      new Scene(card).getRoot().applyCss();
      prediction.ask(new ModelQuestion.Item(ItemRequest.ofRow(Map.of("tags", "1 2"))));
      held.doAll();
      assertThat(words(card)).contains("1, 2");
      assertThat(card.lookupAll(".class-share.best")).hasSize(2);

      prediction.ask(new ModelQuestion.Item(ItemRequest.ofRow(Map.of("tags", ""))));
      held.doAll();
      assertThat(words(card)).contains("no tags");
      return card;
    });
  }

  @Test
  void saysWhatWasDoneToAPicture() throws Exception {
    api.pictureUse = new PictureUse(300, 200, true, true, null, null).with(true, true);
    ModelRow row = ModelRow.finished(FakeModelApi.model("a", ModelType.MLP, 0.97));
    PredictionViewModel prediction = new PredictionViewModel(row, api, held.tasks());
    List<String> shown =
        onWindow(() -> {
          PredictionCard card =
              new PredictionCard(prediction, 0, new Translations(Language.ENGLISH), () -> {});
          StackPane root = new StackPane(card);
          root.getStylesheets().add(StyleSheets.sheet("shared/model/model.css"));
          StyleSheets.apply(new Scene(root, NARROWEST, 356), Theme.LIGHT);
          prediction.ask(new ModelQuestion.FileItem(() -> new byte[1], false, null));
          held.doAll();
          root.applyCss();
          root.layout();
          return words(card);
        });

    assertThat(shown).contains("Picture: inverted; cleaned; cut out; lines thickened.");
  }

  /** The name as it is drawn, perhaps shortened. */
  private String shownName(String run, double width) {
    PredictionCard card = card(run);
    StackPane root = new StackPane(card);
    root.getStylesheets().add(StyleSheets.sheet("shared/model/model.css"));
    StyleSheets.apply(new Scene(root, width, 356), Theme.LIGHT);
    root.applyCss();
    root.layout();
    Label title = (Label) card.lookup(".card-title");
    return title.getChildrenUnmodifiable().stream()
        .map(text -> ((Text) text).getText())
        .findFirst()
        .orElseThrow();
  }

  private PredictionCard card(String run) {
    ModelRow row = ModelRow.finished(FakeModelApi.model(run, ModelType.MLP, 0.97));
    PredictionViewModel prediction = new PredictionViewModel(row, api, held.tasks());
    return new PredictionCard(prediction, 0, new Translations(Language.ENGLISH), () -> {});
  }

  private PredictionCard loadedCard() {
    ModelRow row = ModelRow.finished(FakeModelApi.model("a", ModelType.MLP, 0.97));
    PredictionViewModel prediction = new PredictionViewModel(row, api, held.tasks());
    PredictionCard card =
        new PredictionCard(prediction, 0, new Translations(Language.ENGLISH), () -> {});
    Scene scene = new Scene(card);
    scene.getRoot().applyCss();
    prediction.loadDetails(() -> {});
    held.doAll();
    return card;
  }

  private static Button retry(PredictionCard card) {
    return card.lookupAll(".button").stream()
        .map(Button.class::cast)
        .filter(button -> button.getText().equals("Try again"))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> words(Node node) {
    return node.lookupAll(".label").stream()
        .filter(Label.class::isInstance)
        .map(label -> ((Label) label).getText())
        .toList();
  }

  private static <T> T onWindow(Supplier<T> work) throws Exception {
    CompletableFuture<T> done = new CompletableFuture<>();
    Platform.runLater(() -> {
      try {
        done.complete(work.get());
      } catch (RuntimeException | AssertionError e) {
        done.completeExceptionally(e);
      }
    });
    return done.get(60, TimeUnit.SECONDS);
  }

  @Test
  void asksForNoSimilarPicturesOfAClip() throws Exception {
    SoundPreparation sound = new SoundPreparation(SoundPreparation.RATE, null, null);
    api.details.put(
        "a",
        new ModelDetails(
            new ModelInputs("a", List.of("0"), sound.itemShape(), sound), List.of(), Map.of()));
    PredictionViewModel prediction =
        new PredictionViewModel(
            ModelRow.finished(FakeModelApi.pretrained("a", 0.9, 0.9)), api, held.tasks());
    prediction.loadDetails(() -> {});
    held.doAll();

    prediction.ask(new ModelQuestion.FileItem(() -> new byte[1], false, null));
    held.doAll();

    assertThat(api.requests).isNotEmpty().noneMatch(asked -> asked.startsWith("similar"));
  }

  @Test
  void saysThatTheAnswerOfAnEncoderIsPending() throws Exception {
    ModelRow row =
        new ModelRow(
            "a",
            "a",
            ModelType.MLP,
            "minilm",
            false,
            false,
            LabelKind.CLASSES,
            "m",
            null,
            null,
            0,
            1,
            1,
            List.of());
    PredictionViewModel prediction = new PredictionViewModel(row, api, held.tasks());
    ModelQuestion question = new ModelQuestion.Item(ItemRequest.ofRow(Map.of("review", "Dull.")));
    onWindow(() -> {
      PredictionCard card =
          new PredictionCard(prediction, 0, new Translations(Language.ENGLISH), () -> {});
      new Scene(card).getRoot().applyCss();
      prediction.ask(question);
      assertThat(words(card)).anyMatch(text -> text.contains("the encoder is being loaded"));

      held.doAll();
      assertThat(words(card)).doesNotContain("Predicting…");

      prediction.ask(question);
      assertThat(words(card)).contains("Predicting…");
      return card;
    });
  }
}
