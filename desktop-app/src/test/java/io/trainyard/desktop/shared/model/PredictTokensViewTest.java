package io.trainyard.desktop.shared.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.forecast.ForecastSpan;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.contract.token.TokenView;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.kind.ModelItems;
import io.trainyard.desktop.kind.picture.PictureItems;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.event.ActionEvent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PredictTokensViewTest {
  private static final Estimate FORECAST =
      new Estimate(
          "mae",
          2,
          1,
          3,
          5,
          28,
          null,
          null,
          new ForecastSpan(14, "day", "week", 2, null),
          null,
          null,
          null,
          null,
          null,
          null,
          null);

  @TempDir Path folder;
  private final FakeWindow window = new FakeWindow();
  private final List<TokenView> tokens = new ArrayList<>();
  private boolean agrees;
  private boolean broken;
  private PredictTokensView view;

  @BeforeEach
  void open() throws Exception {
    WindowThread.start();
    try (TestMaster master = new TestMaster()) {
      PageContext context = window.context(new FakeConnection(master.client()), folder);
      view =
          WindowThread.get(() ->
              (PredictTokensView)
                  new Scene(
                          new PredictTokensView(
                              context,
                              new Tokens(),
                              List.of(model("production", null), model("sales", FORECAST)),
                              token -> agrees))
                      .getRoot());
    }
  }

  private static ModelRow model(String label, @Nullable Estimate estimate) {
    return new ModelRow(
        "a",
        "a",
        ModelType.MLP,
        null,
        false,
        false,
        LabelKind.CLASSES,
        "m",
        null,
        estimate,
        0,
        1,
        1,
        List.of(label));
  }

  @Test
  void showsTheSecretOfANewTokenUntilItIsRevoked() throws Exception {
    assertThat(after(() -> {})).contains("No tokens yet.");
    after(() -> ((ComboBox<?>) view.lookup("#token-scope")).getSelectionModel().select(1));

    assertThat(after(() -> create(" shop ")))
        .contains(
            "shop",
            "secret-of-shop",
            """
            curl 'http://master/production/predict' \\
              -H 'Authorization: Bearer secret-of-shop' \\
              -H 'Content-Type: image/jpeg' \\
              --data-binary '@picture.jpg'\
            """);
    assertThat(tokens).extracting(TokenView::label).containsExactly("production");

    assertThat(after(this::revoke)).contains("shop", "secret-of-shop");
    agrees = true;
    assertThat(after(this::revoke))
        .contains("No tokens yet.")
        .noneMatch(text -> text.contains("secret-of-shop"));
  }

  @Test
  void aTokenForAllModelsAsksTheFirstOne() throws Exception {
    assertThat(after(() -> create("shop"))).anyMatch(text -> text.contains("master/a/predict'"));
  }

  @Test
  void showsTheSecretAlsoIfThereIsNoExample() throws Exception {
    broken = true;

    assertThat(after(() -> create("shop"))).contains("secret-of-shop", "It is gone.");
  }

  @Test
  void saysWhatIsWrongWithAName() throws Exception {
    assertThat(after(() -> create(" "))).contains("Enter a name of up to 80 characters.");
    after(() -> create("shop"));

    assertThat(after(() -> create("shop")))
        .contains("A token with this name exists already.", "secret-of-shop");
    assertThat(tokens).extracting(TokenView::label).containsOnlyNulls().hasSize(1);
  }

  @Test
  void warnsWhileTheTokenCouldReadTheHistoryOfAForecast() throws Exception {
    assertThat(warnsAt(0)).as("all models").isTrue();
    assertThat(warnsAt(1)).as("production").isFalse();
    assertThat(warnsAt(2)).as("sales").isTrue();
  }

  private boolean warnsAt(int scope) throws Exception {
    after(() -> ((ComboBox<?>) view.lookup("#token-scope")).getSelectionModel().select(scope));
    return WindowThread.get(() -> view.lookup(".history-warning").isVisible());
  }

  private void create(String name) {
    TextField field = (TextField) view.lookup("#token-name");
    field.setText(name);
    field.fireEvent(new ActionEvent());
  }

  private void revoke() {
    ((Button) view.lookup(".danger")).fire();
  }

  private List<String> after(Runnable action) throws Exception {
    return WindowThread.get(() -> {
      action.run();
      window.tasks().doAll();
      view.applyCss();
      return Stream.concat(
              view.lookupAll(".label").stream().map(label -> ((Label) label).getText()),
              view.lookupAll(".mono").stream().map(field -> ((TextInputControl) field).getText()))
          .toList();
    });
  }

  private final class Tokens extends PredictTokenApi {
    Tokens() {
      super(FakeConnection.NONE);
    }

    @Override
    public List<TokenView> list() {
      return List.copyOf(tokens);
    }

    @Override
    public NewToken create(TokenRequest request) {
      if (tokens.stream().anyMatch(token -> token.name().equals(request.name()))) {
        throw new TrainyardException(ErrorCode.NAME_TAKEN, "Taken.");
      }
      TokenView token =
          new TokenView(
              "id-" + request.name(), request.name(), request.label(), Instant.EPOCH, null);
      tokens.add(token);
      return new NewToken(token, "secret-of-" + request.name());
    }

    @Override
    public void revoke(String id) {
      tokens.removeIf(token -> token.id().equals(id));
    }

    @Override
    public URI address(String model, boolean many) {
      return URI.create("http://master/" + model + (many ? "/predictions" : "/predict"));
    }

    @Override
    public ModelItems items(String runId) {
      if (broken) {
        throw new TrainyardException(ErrorCode.MODEL_NOT_FOUND, "It is gone.");
      }
      return new PictureItems(false, false);
    }
  }
}
