package io.trainyard.desktop.page.run.network;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Remedy;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.shared.command.RunCommandExecutor;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.SettingChangeTexts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2MZ;

/** Says what keeps a network from learning, and offers the remedies. */
public final class FindingBanner extends HBox {
  private final Translations texts;
  private final NetworkViewModel viewModel;
  private final RunCommandExecutor commands;
  private final ToggleButton tab;
  private final VBox lines = new VBox(5);
  private boolean expanded;
  private List<Object> drawn = List.of();

  /** The tab is the one that shows the layers. */
  public FindingBanner(PageContext context, NetworkViewModel viewModel, ToggleButton tab) {
    this.texts = context.texts();
    this.viewModel = viewModel;
    this.commands = new RunCommandExecutor(context);
    this.tab = tab;
    setId("live-findings");
    Nodes.fillWidth(lines);
    getChildren().addAll(new FontIcon(Material2MZ.WARNING), lines);
    setMinHeight(USE_PREF_SIZE);
    Nodes.showWhile(this, Bindings.isNotEmpty(lines.getChildren()));
    viewModel.shown().addListener((o, before, now) -> update());
    tab.selectedProperty().addListener((o, before, now) -> update());
  }

  /** A run that has succeeded has its findings in its result, so only the tab repeats them. */
  private void update() {
    viewModel
        .shown()
        .get()
        .filter(shown -> shown.run().result() == null || tab.isSelected())
        .ifPresentOrElse(
            // Runs of earlier versions can have two findings with the same remedy.
            shown -> show(shown.run(), Finding.withDistinctRemedies(shown.findings())),
            () -> {
              drawn = List.of();
              lines.getChildren().clear();
            });
  }

  private void show(RunView run, List<Finding> findings) {
    // New samples must not replace a button that is being pressed.
    List<Object> content =
        List.of(run.state(), run.steering(), findings, expanded, tab.isSelected());
    if (content.equals(drawn)) {
      return;
    }
    drawn = content;
    lines.getChildren().clear();
    // The table of layers marks the evidence of all findings, so its tab shows them all.
    int shown = expanded || tab.isSelected() ? findings.size() : 1;
    for (Finding finding : findings.stream().limit(shown).toList()) {
      HBox actions = actions(run, finding);
      if (lines.getChildren().isEmpty()) {
        actions.getChildren().addAll(links(findings.size() - 1));
      }
      lines
          .getChildren()
          .add(LabelFactory.wrapped(new EstimateTexts(texts).finding(finding), "note-text"));
      if (lines.getChildren().size() == 1 || !finding.remedy().request().isEmpty()) {
        lines.getChildren().add(actions);
      }
    }
  }

  private HBox actions(RunView run, Finding finding) {
    HBox line = LabelFactory.line(10);
    // Only its author can change a script.
    String changes =
        run.script() == null ? new SettingChangeTexts(texts).of(finding.remedy(), run) : "";
    List<Remedy> remedies =
        run.state().isTerminal()
            ? List.of(finding.remedy().withoutSteering())
            : finding.remedy().alternatives();
    // After a steering, the finding stays until the worker has measured again.
    for (Remedy remedy : changes.isEmpty() ? List.<Remedy>of() : remedies) {
      texts
          .find("network.remedy." + remedy.action())
          .ifPresent(title -> line.getChildren().add(button(title, run, remedy)));
    }
    line.getChildren().addAll(LabelFactory.wrapped(changes, "medium"), LabelFactory.spacer());
    return line;
  }

  private Button button(String title, RunView run, Remedy remedy) {
    Button button =
        Buttons.small(title, () -> commands.follow(remedy, run, getScene().getWindow()));
    button.getStyleClass().add("remedy-" + remedy.action());
    return button;
  }

  private List<Node> links(int more) {
    List<Node> links = new ArrayList<>();
    if (more > 0 && !tab.isSelected()) {
      links.add(
          link(
              expanded ? texts.get("network.fewer") : texts.get("network.more", more),
              () -> expanded = !expanded));
    }
    if (!tab.isSelected()) {
      links.add(link(texts.get("network.see"), () -> tab.setSelected(true)));
    }
    return links;
  }

  private Hyperlink link(String text, Runnable action) {
    Hyperlink link = new Hyperlink(text);
    link.getStyleClass().add("outward");
    link.setMinWidth(USE_PREF_SIZE);
    link.setOnAction(event -> {
      // The link is replaced, and the focus must not move on to a button that starts a run.
      tab.requestFocus();
      action.run();
      update();
    });
    return link;
  }
}
