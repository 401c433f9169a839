package io.trainyard.desktop.shared.model;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.contract.token.TokenView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.control.ErrorMark;
import io.trainyard.desktop.control.FormField;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.kind.ExampleRequest;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.beans.binding.Bindings;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonType;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Dialog;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.material2.Material2AL;

/** Creates, lists and revokes predict tokens. */
final class PredictTokensView extends VBox {
  private final PageContext context;
  private final Translations texts;
  private final PredictTokenApi api;
  private final List<ModelRow> models;
  private final Predicate<TokenView> confirmed;
  private final TextField name = new TextField();
  private final ComboBox<String> scope = new ComboBox<>();
  private final Button create;
  private final Label problem = LabelFactory.optional("field-hint");
  private final NewTokenBox secret;
  private final Selection listing = new Selection();
  private final VBox list = new VBox();

  /**
   * Creates the view and loads the tokens.
   *
   * @param models those that a token may ask; it can be limited to one of their labels. The first
   *     one that it may ask is in the example
   * @param confirmed asks the user whether to revoke a token
   */
  PredictTokensView(
      PageContext context,
      PredictTokenApi api,
      List<ModelRow> models,
      Predicate<TokenView> confirmed) {
    this.context = context;
    this.texts = context.texts();
    this.api = api;
    this.models = List.copyOf(models);
    this.confirmed = confirmed;
    this.secret = new NewTokenBox(texts);
    this.create = Buttons.primary(Material2AL.ADD, texts.get("models.token.create"), this::create);
    getStyleClass().add("predict-tokens");
    getStylesheets().add(StyleSheets.sheet("shared/model/model.css"));
    ScrollPane scroll = Nodes.scrolling(new VBox(8, secret, list));
    setVgrow(scroll, Priority.ALWAYS);
    getChildren()
        .addAll(
            LabelFactory.wrapped(texts.get("models.token.hint"), "muted"),
            form(models.stream().flatMap(row -> row.labels().stream()).sorted().toList()),
            historyWarning(),
            problem,
            scroll);
    reload();
  }

  static void open(PageContext context, Window owner, List<ModelRow> models) {
    Translations texts = context.texts();
    Dialog<ButtonType> dialog = new Dialog<>();
    dialog.initOwner(owner);
    dialog.setTitle(texts.get("models.token.title"));
    dialog.setHeaderText(dialog.getTitle());
    DialogPane pane = dialog.getDialogPane();
    PredictTokenApi api = new PredictTokenApi(context.connection());
    pane.setContent(
        new PredictTokensView(context, api, models, token -> confirm(texts, pane, token)));
    Buttons.addClose(dialog, texts.get("models.token.close"));
    dialog.show();
    KeyboardFocus.moveInto(pane.getContent());
  }

  private static boolean confirm(Translations texts, Node owner, TokenView token) {
    String title = texts.get("models.token.revokeThis", token.name());
    String hint = texts.get("models.token.revokeHint");
    return ConfirmationDialogs.ask(owner, texts, title, hint, texts.get("models.token.revoke"));
  }

  private Node form(List<String> labels) {
    scope.getItems().add(texts.get("models.all"));
    scope.getItems().addAll(labels);
    scope.getSelectionModel().selectFirst();
    name.setOnAction(event -> create.fire());
    FormField nameField = new FormField("token-name", texts.get("models.token.name"), name);
    HBox.setHgrow(nameField, Priority.ALWAYS);
    HBox form =
        new HBox(
            8,
            nameField,
            new FormField("token-scope", texts.get("models.token.scope"), scope),
            create);
    form.setAlignment(Pos.BOTTOM_LEFT);
    return form;
  }

  /** Returns a warning that is shown while the token could ask a forecast. */
  private Node historyWarning() {
    Node warning = ForecastNotices.historyWarning(texts, false);
    warning
        .visibleProperty()
        .bind(
            Bindings.createBooleanBinding(
                () ->
                    models.stream()
                        .filter(ModelRow::isForecast)
                        .anyMatch(row -> label() == null || row.labels().contains(label())),
                scope.getSelectionModel().selectedIndexProperty(),
                scope.valueProperty()));
    return warning;
  }

  /** Returns the label to which the token is limited, or null for all models. */
  private @Nullable String label() {
    return scope.getSelectionModel().getSelectedIndex() > 0 ? scope.getValue() : null;
  }

  private void create() {
    String given = name.getText().strip();
    if (given.isEmpty() || given.length() > TokenRequest.MAX_NAME_LENGTH) {
      ErrorMark.show(
          name,
          problem,
          Optional.of(texts.get("models.token.nameRule", TokenRequest.MAX_NAME_LENGTH)),
          "");
      return;
    }
    String label = label();
    create.setDisable(true);
    ErrorMark.show(name, problem, Optional.empty(), "");
    call(progress -> api.create(new TokenRequest(given, label)), this::show)
        .onEnd(() -> create.setDisable(false));
  }

  /** The secret comes first, so that its only copy is shown even if the example fails. */
  private void show(NewToken created) {
    secret.show(created);
    name.clear();
    reload();
    String label = created.token().label();
    models.stream()
        .filter(row -> label == null || row.labels().contains(label))
        .findFirst()
        .ifPresent(row ->
            call(
                progress -> command(created, row),
                command -> secret.showRequest(created, row.name(), command)));
  }

  private String command(NewToken created, ModelRow row) {
    ExampleRequest example = api.items(row.runId()).exampleRequest();
    String model = Objects.requireNonNullElse(created.token().label(), row.runId());
    return example.curl(api.address(model, example.many()), created.secret());
  }

  private void reload() {
    listing.changed();
    call(progress -> api.list(), listing.<List<TokenView>>guardAnswer(this::showTokens));
  }

  private void showTokens(List<TokenView> tokens) {
    list.getChildren().setAll(tokens.stream().map(this::row).toList());
    if (tokens.isEmpty()) {
      list.getChildren().add(LabelFactory.muted(texts.get("models.token.none")));
    }
  }

  private Node row(TokenView token) {
    String allowed =
        token.label() == null
            ? texts.get("models.all")
            : texts.get("models.token.only", token.label());
    String age = texts.formats().ago(token.createdAt(), context.clock().instant());
    Button revoke = Buttons.of(texts.get("models.token.revoke"), () -> revoke(token));
    revoke.getStyleClass().addAll("small", "danger");
    revoke.setAccessibleText(texts.get("models.token.revokeThis", token.name()));
    VBox facts =
        new VBox(
            LabelFactory.wrapped(token.name(), "strong"),
            LabelFactory.caption(allowed + " · " + age));
    HBox row = LabelFactory.line(8, facts, LabelFactory.spacer(), revoke);
    row.getStyleClass().add("row");
    return row;
  }

  private void revoke(TokenView token) {
    if (confirmed.test(token)) {
      ErrorMark.show(name, problem, Optional.empty(), "");
      call(
          BlockingWork.of(() -> api.revoke(token.id())),
          done -> {
            secret.forget(token);
            reload();
          });
    }
  }

  private <T> RunningTask call(BlockingWork<T> work, Consumer<T> then) {
    return context.start(
        BackgroundTask.unlisted(texts.get("models.token.title"), work)
            .onSuccess(then)
            .onFailure(this::failed));
  }

  private void failed(Exception failure) {
    boolean taken =
        failure instanceof TrainyardException known && known.code() == ErrorCode.NAME_TAKEN;
    String sentence =
        taken ? texts.get("models.token.taken") : FailureMessage.of(texts, failure).happened();
    ErrorMark.show(taken ? name : problem, problem, Optional.of(sentence), "");
  }
}
