package io.trainyard.desktop.shared.dataset;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2OutlinedAL;
import org.kordamp.ikonli.material2.Material2OutlinedMZ;

/** Invites the user to drop or choose data, or to take an example. The window takes the drop. */
public final class DropInvitation extends VBox {
  private final List<Node> forNewcomers;

  public DropInvitation(PageContext context) {
    Translations texts = context.texts();
    DataChooser chooser = new DataChooser(context);
    Button file =
        Buttons.primary(
            Material2AL.ADD, texts.get("datasets.chooseFile"), () -> chooser.pickFiles(this));
    Button folder =
        Buttons.of(
            Material2OutlinedAL.FOLDER,
            texts.get("datasets.chooseFolder"),
            () -> chooser.pickFolder(this));
    Button script =
        Buttons.of(Material2AL.CODE, texts.get("script.choose"), () -> chooser.pickScript(this));
    Button table =
        example("example-table", texts.get("datasets.example.table"), chooser::takeExampleTable);
    Button digits =
        example(
            "example-mnist",
            texts.get("datasets.example.mnist"),
            () -> context.navigation().trainOn(TaskRequest.DEFAULT_DATASET));
    Node icon = new FontIcon(Material2OutlinedMZ.SAVE_ALT);
    Node examples = centred(LabelFactory.caption(texts.get("datasets.examples")), table, digits);
    Label hint = LabelFactory.wrapped(texts.get("datasets.inviteHint"), "muted");
    Label title = LabelFactory.wrapped(texts.get("datasets.invite"), "big-title");
    forNewcomers = List.of(icon, examples);
    getChildren().addAll(icon, title, hint, centred(file, folder, script), examples);
    BooleanBinding refused = context.access().allows(Route.UPLOAD_STAGE).not();
    List.of(file, folder, script, examples).forEach(part -> part.disableProperty().bind(refused));
    Nodes.showWhile(title, refused.not());
    hint.textProperty()
        .bind(
            Bindings.when(refused).then(texts.get("people.viewerHint")).otherwise(hint.getText()));
    getStyleClass().add("invitation");
    setMinHeight(USE_PREF_SIZE);
  }

  /** Hides the parts for newcomers, to leave the room to the user's models. */
  public void setCompact(boolean compact) {
    forNewcomers.forEach(part -> Nodes.setShown(part, !compact));
  }

  private static Button example(String id, String title, Runnable take) {
    Button button = Buttons.small(title, take);
    button.setId(id);
    return button;
  }

  private static Node centred(Node... parts) {
    FlowPane line = new FlowPane(8, 8, parts);
    line.setAlignment(Pos.CENTER);
    setMargin(line, new Insets(6, 0, 0, 0));
    return line;
  }
}
