package io.trainyard.desktop.shared.script;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.team.Person;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.ConfirmationDialogs;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProblemBox;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.Translations;
import io.trainyard.system.script.queue.ScriptPermission;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.FlowPane;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * Lets the owner of this computer choose whose scripts it runs. It writes a file here: no request
 * to a cluster can give this permission.
 */
public final class ScriptPermissionDialog {
  private ScriptPermissionDialog() {}

  /** What the owner decides on, and the change that follows from the answer. */
  record Situation(ScriptPermission before, boolean sandbox, Set<String> people) {
    /** Those who were allowed in a sandbox need a new agreement to run without one. */
    List<String> allowed() {
      return before.needsSandbox() && !sandbox ? List.of() : before.people();
    }

    ScriptPermission answered(List<String> chosen) {
      ScriptPermission kept =
          before.without(before.people().stream().filter(name -> !chosen.contains(name)).toList());
      return allowed().containsAll(chosen) ? kept : kept.allowing(chosen, sandbox, kept.folders());
    }
  }

  /** {@code proposeOwn} ticks the user's own name; {@code then} runs after saving. */
  public static RunningTask show(
      PageContext context, @Nullable Window over, boolean proposeOwn, Runnable then) {
    ClusterSnapshot cluster = context.snapshot();
    boolean mayList = context.isConnected() && context.access().refusal(Route.PEOPLE).isEmpty();
    return context.run(
        context.texts().get("script.allow.title"),
        _ -> situation(context, cluster, mayList),
        found -> dialog(context, over, found, proposeOwn, then).show());
  }

  private static Situation situation(PageContext context, ClusterSnapshot cluster, boolean mayList)
      throws IOException {
    ScriptPermission before = context.computer().scripts();
    Set<String> people = new LinkedHashSet<>(List.of(cluster.me().name(), Person.HOST));
    people.addAll(before.people());
    if (mayList) {
      context.clusterApi().people().forEach(person -> people.add(person.name()));
    }
    cluster.runs().stream()
        .filter(run -> run.origin() == null)
        .forEach(run -> people.add(Person.nameOf(run.submittedBy())));
    return new Situation(before, context.computer().hasSandbox(), people);
  }

  private static TaskDialog dialog(
      PageContext context,
      @Nullable Window over,
      Situation found,
      boolean proposeOwn,
      Runnable then) {
    Translations texts = context.texts();
    TaskDialog dialog = new TaskDialog(context, over, texts.get("script.allow.title"));
    Map<String, CheckBox> boxes = new LinkedHashMap<>();
    for (String name : found.people()) {
      boolean own = name.equals(context.snapshot().me().name());
      CheckBox box =
          new CheckBox(texts.get(own ? "script.allow.own" : "script.allow.of", Words.safe(name)));
      box.setMnemonicParsing(false);
      box.setSelected(found.allowed().contains(name) || (own && proposeOwn));
      boxes.put(name, box);
    }
    String key = found.sandbox() ? "script.allow.sandbox" : "script.allow.noSandbox";
    boolean lost = found.allowed().size() < found.before().people().size();
    dialog.add(
        new ProblemBox(
            found.sandbox() ? StatusTone.WARNING : StatusTone.DANGER,
            texts.get(key),
            texts.get(key + ".text")),
        new FlowPane(20, 10, boxes.values().toArray(Node[]::new)),
        LabelFactory.wrapped(
            texts.get(lost ? "script.allow.lost" : "script.allow.hint"), "field-hint"));
    Runnable save =
        () -> {
          ScriptPermission next =
              found.answered(
                  boxes.entrySet().stream()
                      .filter(box -> box.getValue().isSelected())
                      .map(Map.Entry::getKey)
                      .toList());
          dialog.submit(
              BlockingWork.of(() -> context.computer().saveScripts(next)), _ -> then.run());
        };
    dialog.button("script.allow.save", ButtonData.OK_DONE, new SimpleBooleanProperty(true), save);
    ConfirmationDialogs.preferNo(dialog);
    return dialog;
  }
}
