package io.trainyard.desktop.shared.model;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.internal.label.CocoFile;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.desktop.kind.FileBatches;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.desktop.task.TaskRunner;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/**
 * Classifies many pictures or text files with one model, and sorts them, the least certain first.
 */
final class ClassifiedFilesViewModel {

  private final ModelApi api;
  private final TaskRunner tasks;
  private final Translations texts;
  private final ObservableList<ClassifiedFile> pictures = FXCollections.observableArrayList();
  private final ReadOnlyBooleanWrapper running = new ReadOnlyBooleanWrapper(false);
  private final ReadOnlyDoubleWrapper progress = new ReadOnlyDoubleWrapper(0);
  private final ReadOnlyStringWrapper error = new ReadOnlyStringWrapper("");
  private @Nullable RunningTask task;
  private LabelKind label = LabelPresenters.USUAL;

  ClassifiedFilesViewModel(ModelApi api, TaskRunner tasks, Translations texts) {
    this.api = api;
    this.tasks = tasks;
    this.texts = texts;
  }

  /** The pictures classified so far, the least certain first. */
  ObservableList<ClassifiedFile> pictures() {
    return pictures;
  }

  ReadOnlyBooleanProperty running() {
    return running.getReadOnlyProperty();
  }

  /** Returns the fraction of all files that is classified. */
  ReadOnlyDoubleProperty progress() {
    return progress.getReadOnlyProperty();
  }

  /** Why not all pictures were classified; empty without an error. */
  ReadOnlyStringProperty error() {
    return error.getReadOnlyProperty();
  }

  /** Classifies files. Stops an earlier classification. */
  void start(ModelRow model, List<Path> given) {
    cancel();
    label = model.label();
    pictures.clear();
    error.set("");
    progress.set(0);
    running.set(true);
    RunningTask now =
        tasks.start(
            BackgroundTask.of(
                    texts.get("models.sorting", model.name()),
                    reporter -> classify(model, given, reporter))
                .onSuccess(count -> {})
                .onFailure(failure -> error.set(FailureMessage.of(texts, failure).happened())));
    task = now;
    now.onEnd(() -> ended(now));
  }

  private void ended(RunningTask which) {
    if (which.equals(task) || task == null) {
      running.set(false);
    }
  }

  void cancel() {
    RunningTask old = task;
    task = null;
    if (old != null) {
      old.cancel();
    }
  }

  /** The answers with the columns of {@code trainyard predict -o}, in the order of the files. */
  String csv() {
    SortedMap<Path, ItemPrediction> answers = new TreeMap<>();
    pictures.forEach(file -> answers.put(file.file(), file.answer()));
    return LabelPresenters.of(label).csv(answers);
  }

  /** The files in which a detector has looked for objects, in their order. */
  Map<Path, CocoFile.Picture> detected() {
    Map<Path, CocoFile.Picture> all = new TreeMap<>();
    for (ClassifiedFile file : pictures) {
      ItemPrediction answer = file.answer();
      if (answer.objects() != null && answer.picture() != null) {
        all.put(file.file(), new CocoFile.Picture(answer.picture(), answer.objects().boxes()));
      }
    }
    return all;
  }

  private int classify(ModelRow model, List<Path> files, TaskProgressReporter reporter) {
    new FileBatches(
            batch -> api.predictAll(model.runId(), batch),
            texts,
            LabelPresenters.of(model.label()).filesPerRequest())
        .answer(
            files,
            reporter,
            (answers, fraction) -> tasks.ui().execute(() -> add(answers, fraction, reporter)));
    return files.size();
  }

  private void add(
      Map<Path, ItemPrediction> answers, double fraction, TaskProgressReporter reporter) {
    if (!reporter.isCancelled()) {
      List<ClassifiedFile> all = new ArrayList<>(pictures);
      answers.forEach((file, answer) -> all.add(withShortError(new ClassifiedFile(file, answer))));
      all.sort(ClassifiedFile.LEAST_CERTAIN_FIRST);
      pictures.setAll(all);
      progress.set(fraction);
    }
  }

  /** The command that installs a converter stands once, above the pictures. */
  private ClassifiedFile withShortError(ClassifiedFile answer) {
    Optional<String> note =
        Optional.ofNullable(answer.error()).flatMap(ImportNote.FAULT_NO_CONVERTER::in);
    if (note.isEmpty()) {
      return answer;
    }
    error.set(answer.file().getFileName() + " " + texts.importNotes().of(note.get()) + ".");
    return ClassifiedFile.unanswered(answer.file(), texts.get("models.noConverter"));
  }
}
