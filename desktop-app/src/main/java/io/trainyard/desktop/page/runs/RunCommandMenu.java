package io.trainyard.desktop.page.runs;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.shared.command.RunCommand;
import io.trainyard.desktop.shared.command.RunCommandExecutor;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.control.MenuItem;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * The commands that apply to some rows of the runs table. Use it on the JavaFX thread.
 *
 * @param open opens what a row shows
 * @param window supplies the window over which dialogs appear
 */
record RunCommandMenu(
    Translations texts,
    RunCommandExecutor commands,
    Consumer<RunRow> open,
    Supplier<@Nullable Window> window) {

  /** One item for each command that applies to at least one row, and hints about the others. */
  List<MenuItem> items(List<RunRow> targets) {
    List<MenuItem> items = new ArrayList<>();
    String refused = "";
    for (RunCommand command : RunCommand.values()) {
      int applicable = applicable(command, targets).size();
      if (applicable > 0) {
        String title = title(command, targets);
        String text =
            applicable == targets.size()
                ? title
                : texts.get("runs.command.some", title, applicable, targets.size());
        String refusal = commands.refusal(command, RunRows.runsOf(applicable(command, targets)));
        MenuItem item = Buttons.menuItem(text, () -> execute(command, targets));
        item.setDisable(!refusal.isEmpty());
        items.add(item);
        refused = refused.isEmpty() ? refusal : refused;
      }
    }
    if (!refused.isEmpty()) {
      items.add(Buttons.menuHint(refused.replace(". ", ".\n")));
    } else if (items.isEmpty()) {
      String hint = targets.isEmpty() ? "runs.chooseFirst" : "runs.command.none";
      items.add(Buttons.menuHint(texts.get(hint)));
    }
    return items;
  }

  private String title(RunCommand command, List<RunRow> targets) {
    boolean ofSearch = command == RunCommand.OPEN && haveSearch(targets);
    return texts.get(ofSearch ? "runs.command.openSearch" : command.key());
  }

  private static boolean haveSearch(List<RunRow> targets) {
    return targets.stream().anyMatch(row -> row.entry().get().searchId().isPresent());
  }

  /** The rows to which the command applies; none for several rows if it needs exactly one. */
  private static List<RunRow> applicable(RunCommand command, List<RunRow> targets) {
    if (command.needsOneRun() && targets.size() != 1) {
      return List.of();
    }
    return targets.stream().filter(row -> applies(command, row)).toList();
  }

  private static boolean applies(RunCommand command, RunRow row) {
    List<RunRow> onlyRow = List.of(row);
    return command == RunCommand.OPEN
        || ((!haveSearch(onlyRow) || command.isForTrialsOfSearches())
            && command.appliesTo(RunRows.runsOf(onlyRow)));
  }

  /** Checks the runs again, because one may have ended while the menu was open. */
  void execute(RunCommand command, List<RunRow> targets) {
    List<RunRow> rows = applicable(command, targets);
    if (rows.isEmpty()) {
      return;
    }
    if (command == RunCommand.OPEN) {
      open.accept(rows.get(0));
    } else if (command == RunCommand.REMOVE) {
      commands.remove(rows.stream().map(row -> row.entry().get()).toList(), window.get());
    } else {
      commands.execute(command, RunRows.runsOf(rows), window.get());
    }
  }
}
