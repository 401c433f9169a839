package io.trainyard.desktop.shared.script;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.Secrets;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.localcluster.script.ScriptUpload;
import io.trainyard.localcluster.script.SentFolder;
import java.io.File;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/** The form that starts a script. It sends nothing before {@link #submission} runs. */
final class ScriptViewModel {
  private static final int MAX_NAMED = 6;
  static final int RESTARTS = 3;

  final StringProperty command = new SimpleStringProperty();
  final ObjectProperty<@Nullable Path> folder = new SimpleObjectProperty<>();
  final ObjectProperty<@Nullable Path> data = new SimpleObjectProperty<>();
  final BooleanProperty onlyFile = new SimpleBooleanProperty();
  final ObjectProperty<Integer> gpus = new SimpleObjectProperty<>();
  final ObjectProperty<Integer> workers = new SimpleObjectProperty<>(1);
  final BooleanProperty restarts = new SimpleBooleanProperty();
  final BooleanProperty saveTraffic = new SimpleBooleanProperty();
  final StringProperty options = new SimpleStringProperty("");
  final StringProperty filesNote = new SimpleStringProperty("");
  final StringProperty dataNote = new SimpleStringProperty("");
  final StringProperty filesProblem = new SimpleStringProperty("");

  private final BooleanProperty hasFiles = new SimpleBooleanProperty();
  private final PageContext context;
  private final Translations texts;
  private final ScriptDraft first;
  private final Selection selection = new Selection();
  private final String formKey = UUID.randomUUID().toString();
  private @Nullable SentFolder sent;

  private record Inspection(ScriptUpload.Contents contents, List<ScriptArgument> options) {}

  ScriptViewModel(PageContext context, ScriptDraft first) {
    this.context = context;
    this.texts = context.texts();
    this.first = first;
    command.set(CommandWords.join(first.command()));
    folder.set(first.folder());
    onlyFile.set(first.onlyFile() != null);
    gpus.set(first.gpus());
    RankOptions ranks = first.ranks();
    if (ranks != null) {
      // The embedded mode has put all ranks on one worker.
      workers.set(first.gpus() == 0 ? ranks.worldSize() : ranks.workers());
      restarts.set(ranks.restarts() > 0);
      saveTraffic.set(ranks.saveTraffic());
    }
    Stream.of(folder, data, onlyFile).forEach(part -> part.subscribe((_, _) -> inspect()));
    inspect();
  }

  void chooseFolder(Path chosen) {
    Path real = DroppedScript.real(chosen);
    onlyFile.set(DroppedScript.isCatchAll(real));
    folder.set(real);
  }

  /** The file that is sent if {@link #onlyFile} is set. */
  String file() {
    return first.onlyFile() != null
        ? first.onlyFile()
        : new ScriptSpec(first.command(), null, null, null, null).title();
  }

  ScriptDraft draft() {
    List<String> words = CommandWords.split(command.get());
    return new ScriptDraft(
        folder.get(),
        first.from(),
        words,
        data.get(),
        gpus.get(),
        onlyFile.get() ? file() : null,
        ranks());
  }

  /** One worker has ranks only if the repeated run has had them, for its several GPUs. */
  private @Nullable RankOptions ranks() {
    boolean wanted = workers.get() > 1 || (first.ranks() != null && gpus.get() > 1);
    return wanted && !hasTooManyRanks()
        ? RankOptions.of(
            workers.get(), gpus.get(), restarts.get() ? RESTARTS : 0, saveTraffic.get())
        : null;
  }

  private boolean hasTooManyRanks() {
    return workers.get() * gpus.get() > RankOptions.MAX_RANKS;
  }

  BooleanBinding ready() {
    return Bindings.createBooleanBinding(
        () -> hasFiles.get() && !command.get().isBlank() && commandProblem().isEmpty(),
        hasFiles,
        command,
        workers,
        gpus);
  }

  Optional<String> commandProblem() {
    List<String> words = CommandWords.split(command.get());
    if (folder.get() != null && command.get().contains(Secrets.MASK)) {
      return Optional.of(texts.get("script.form.masked"));
    } else if (workers.get() > 1 && hasTooManyRanks()) {
      return Optional.of(texts.get("script.form.manyRanks", RankOptions.MAX_RANKS));
    } else if (ranks() != null && RankOptions.hasLauncher(words)) {
      return Optional.of(texts.get("script.form.launcher"));
    }
    // The script itself; a later word may name a file that it is to write.
    return ScriptArguments.file(words.stream().limit(2).toList())
        .filter(name -> !new File(name).isAbsolute())
        .filter(
            name -> sent != null && !sent.has(name.replace('\\', '/').replaceFirst("^\\./", "")))
        .map(name -> texts.get("script.form.missing", name));
  }

  private void inspect() {
    selection.changed();
    ScriptDraft draft = draft();
    sent = null;
    filesProblem.set("");
    dataNote.set("");
    hasFiles.set(draft.reusesFiles(context.snapshot().me()));
    if (draft.folder() == null) {
      filesNote.set(texts.get(hasFiles.get() ? "script.form.sameFiles" : "script.form.noFolder"));
      showOptions(ScriptArguments.of(draft));
      return;
    }
    filesNote.set(texts.get("script.form.counting"));
    BlockingWork<Inspection> work =
        _ ->
            new Inspection(
                draft.upload().contents(context.computer().environment()),
                ScriptArguments.of(draft));
    context.start(
        selection.guard(
            BackgroundTask.unlisted(file(), work)
                .onSuccess(this::show)
                .onFailure(e -> filesProblem.set(FailureMessage.of(texts, e).happened()))));
  }

  private void show(Inspection found) {
    SentFolder script = found.contents().script();
    sent = script;
    showOptions(found.options());
    String python =
        script.has("requirements.txt") ? "script.form.requirements" : "script.form.python";
    filesNote.set(summary(script) + "\n" + texts.get(python) + lostVariables());
    SentFolder files = found.contents().data();
    if (files != null) {
      String path = String.valueOf(found.contents().dataPath());
      dataNote.set(summary(files) + " " + texts.get("script.form.dataPath", path));
    }
    hasFiles.set(true);
  }

  /** The window never gets the values of the earlier run's variables. */
  private String lostVariables() {
    ScriptJob job = first.from() == null ? null : first.earlier().job();
    return job == null || job.variables().isEmpty()
        ? ""
        : "\n" + texts.get("script.form.variables", some(job.variables().keySet(), MAX_NAMED));
  }

  private String summary(SentFolder files) {
    List<String> left = files.leftOut();
    return texts.get("script.form.sent", files.files(), texts.formats().bytes(files.bytes()))
        + (left.isEmpty() ? "" : " " + texts.get("script.form.leftOut", some(left, MAX_NAMED)));
  }

  private void showOptions(List<ScriptArgument> found) {
    List<String> all =
        found.stream()
            .map(it -> it.option() + (it.value() == null ? "" : " " + it.value()))
            .toList();
    options.set(all.isEmpty() ? "" : texts.get("script.form.options", some(all, 2 * MAX_NAMED)));
  }

  static String some(Collection<String> names, int most) {
    return names.stream()
        .limit(most)
        .map(Words::printable)
        .collect(Collectors.joining(", ", "", names.size() > most ? ", …" : ""));
  }

  /** Queues the script. After a lost answer, the same input gives the same run. */
  BlockingWork<RunView> submission() {
    ScriptDraft draft = draft();
    return progress -> {
      if (draft.folder() == null) {
        String parent = Objects.requireNonNull(draft.from()).runId();
        return context.client().runs().retry(parent, draft.command(), key(draft.command()));
      }
      ScriptRequest request =
          ScriptSender.request(
              context, draft, text -> progress.report(TaskProgressReporter.UNKNOWN, text));
      return context.client().scripts().begin(request, key(request));
    };
  }

  private String key(Object request) {
    return formKey + Integer.toHexString(request.hashCode());
  }
}
