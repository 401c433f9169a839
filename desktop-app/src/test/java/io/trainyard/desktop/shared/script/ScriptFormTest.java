package io.trainyard.desktop.shared.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.cluster.LocalComputer;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.system.script.queue.ScriptPermission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class ScriptFormTest {
  private final FakeWindow window = new FakeWindow();

  @TempDir Path home;
  @TempDir Path folder;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  private ScriptViewModel form(Path dropped) throws IOException {
    ScriptDraft draft = DroppedScript.among(List.of(dropped)).orElseThrow();
    var form = new ScriptViewModel(window.context(FakeConnection.NONE, home), draft);
    window.tasks().doAll();
    return form;
  }

  @Test
  void aFolderStartsItsMainScriptAndNamesWhatStays() throws IOException {
    write("a.py", "");
    write("fit it.py", "if __name__ == '__main__': pass");
    write(".env", "");

    ScriptViewModel form = form(folder);

    assertThat(form.command.get()).isEqualTo("python \"fit it.py\"");
    assertThat(form.filesNote.get()).contains("2 files are sent", "Left out: .env");
    assertThat(form.ready().get()).isTrue();
  }

  @Test
  void dataIsNoScript() throws IOException {
    Path table = write("a.csv", "");
    write("tools/make.py", "");

    assertThat(DroppedScript.among(List.of(table))).isEmpty();
    assertThat(DroppedScript.among(List.of(folder))).isEmpty();
  }

  @Test
  void fromDownloadsOnlyTheScriptIsSent() throws IOException {
    write("Downloads/taxes.pdf", "");

    ScriptViewModel form = form(write("Downloads/train.py", ""));

    assertThat(form.filesNote.get()).contains("1 file is sent");
    assertThat(DroppedScript.isCatchAll(Path.of(System.getProperty("user.home")).toRealPath()))
        .isTrue();
  }

  @Test
  void aMissingScriptAMaskAndDataAroundTheScriptAreRefused() throws IOException {
    ScriptViewModel form = form(write("code/train.py", ""));

    form.command.set("python trian.py");
    assertThat(form.commandProblem()).contains("trian.py is not among the files that are sent.");
    form.command.set("python train.py --token ***");
    assertThat(form.ready().get()).isFalse();
    form.command.set("python ./train.py");
    assertThat(form.ready().get()).isTrue();
    form.data.set(folder.toRealPath());
    window.tasks().doAll();
    assertThat(form.filesProblem.get()).contains("must not contain");
    assertThat(form.ready().get()).isFalse();
  }

  @Test
  void optionsComeFromTheSourceAndTheCommand() throws IOException {
    write(
        "train.py",
        """
        p.add_argument('--lr', type=float, default=1e-3, help='rate (default: 1)')
        p.add_argument("-b", "--batch-size",
                       default=64)
        # p.add_argument('--old', default=1)
        p.add_argument('--dry-run', action='store_true', default=False)
        p.add_argument('--size', default=2 * 8)
        p.add_argument('input')
        """);
    var command = CommandWords.split("python -X dev train.py --batch-size=8 --dry-run --shift -1");

    assertThat(ScriptArguments.of(new ScriptDraft(folder, null, command, null, 0, null, null)))
        .containsExactly(
            new ScriptArgument("--lr", "1e-3"),
            new ScriptArgument("--batch-size", "8"),
            new ScriptArgument("--size", null),
            new ScriptArgument("--shift", "-1"));
  }

  @Test
  void thePermissionKeepsFoldersAndALostSandboxNeedsANewAgreement() throws IOException {
    var read = new ScriptPermission.Folder("ann", false, folder, folder);
    var before = new ScriptPermission(List.of("ann", "bob"), true, List.of(read), Map.of());
    var lost = new ScriptPermissionDialog.Situation(before, false, Set.of());
    LocalComputer computer = FakeWindow.computer(home);

    computer.saveScripts(
        new ScriptPermissionDialog.Situation(before, true, Set.of())
            .answered(List.of("host", "ann")));

    assertThat(computer.scripts())
        .isEqualTo(new ScriptPermission(List.of("ann", "host"), true, List.of(read), Map.of()));
    assertThat(lost.allowed()).isEmpty();
    assertThat(lost.answered(List.of("bob")))
        .isEqualTo(new ScriptPermission(List.of("bob"), false, List.of(), Map.of()));
  }
}
