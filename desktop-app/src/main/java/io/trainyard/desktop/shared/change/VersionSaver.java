package io.trainyard.desktop.shared.change;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.UserNotifications;
import io.trainyard.desktop.shared.choice.RunStarter;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/** Saves a draft as the next version, and trains again on it. Use it on the JavaFX thread. */
final class VersionSaver {
  private final DatasetChanges changes;
  private final PageContext context;
  private final Translations texts;
  private final ReadOnlyObjectWrapper<Optional<Obstacle>> obstacle =
      new ReadOnlyObjectWrapper<>(Optional.empty());

  private final ReadOnlyBooleanWrapper busy = new ReadOnlyBooleanWrapper();

  /** Why the draft was not saved, and the way on if there is one. The draft is unchanged. */
  record Obstacle(String sentence, Optional<UserNotifications.Action> remedy) {}

  /** One attempt to save. {@code train} is the run to train again afterwards. */
  private record Attempt(DatasetView base, @Nullable String onto, Optional<String> train) {}

  VersionSaver(DatasetChanges changes) {
    this.changes = changes;
    this.context = changes.context();
    this.texts = context.texts();
    changes.draft().addListener((o, before, now) -> obstacle.set(Optional.empty()));
  }

  ReadOnlyObjectProperty<Optional<Obstacle>> obstacle() {
    return obstacle.getReadOnlyProperty();
  }

  ReadOnlyBooleanProperty busy() {
    return busy.getReadOnlyProperty();
  }

  void save(boolean train) {
    DatasetChanges.Versions versions = changes.versions().get().orElseThrow();
    Optional<String> run = changes.runId().filter(any -> train);
    if (changes.draft().get().changesAnything()) {
      send(new Attempt(versions.shown(), null, run));
    } else {
      run.ifPresent(id -> train(id, versions.newest()));
    }
  }

  private void send(Attempt attempt) {
    Draft draft = changes.stored(attempt.base().id()).firstPart(VersionRequest.MAX_FILES);
    obstacle.set(Optional.empty());
    busyDuring(
        context.start(
            BackgroundTask.of(
                    texts.get("change.saving", attempt.base().name()),
                    progress -> send(attempt, draft, progress))
                .onSuccess(answer -> saved(attempt, draft, answer))
                .onFailure(failure -> failed(attempt, failure))));
  }

  private VersionAnswer send(Attempt attempt, Draft draft, TaskProgressReporter progress)
      throws IOException {
    checkRowsAreTheSame(draft);
    DraftRequest request = DraftRequest.of(draft, attempt.onto());
    return context
        .client()
        .datasets()
        .addVersion(attempt.base().id(), request.changes(), request.files(), progress::reportBytes);
  }

  private void checkRowsAreTheSame(Draft draft) throws IOException {
    for (Decision decision : draft.only(Decision::adds).decisions().values()) {
      Long modified = decision.subject().modified();
      Path file = decision.subject().path().orElse(null);
      if (modified != null
          && file != null
          && Files.getLastModifiedTime(file).toMillis() != modified) {
        throw new TrainyardException(
            ErrorCode.INVALID_REQUEST, texts.get("change.fileChanged", file.getFileName()));
      }
    }
  }

  private void busyDuring(RunningTask task) {
    busy.set(true);
    task.onEnd(() -> busy.set(false));
    // Also a cancelled request may have made a version.
    task.onEnd(() -> changes.load(() -> {}));
  }

  private void saved(Attempt attempt, Draft draft, VersionAnswer answer) {
    DatasetView version = answer.dataset();
    changes.saved(attempt.base().id(), draft, version.id());
    new TriedItemFiles(context.preferences()).delete(DraftRequest.of(draft, null).files());
    Stream<String> notes = answer.notes().stream().map(texts.importNotes()::of);
    context.succeeded(
        texts.get("change.saved", version.name(), version.versionNumber()),
        Stream.concat(Stream.of(new ChangeTexts(texts).of(version)), notes)
            .collect(Collectors.joining("\n")));
    if (changes.stored(version.id()).addsItems()) {
      send(new Attempt(version, null, attempt.train()));
    } else {
      attempt.train().ifPresent(run -> train(run, version));
    }
  }

  private void train(String runId, DatasetView version) {
    ClusterSnapshot known = context.snapshot();

    String name = known.run(runId).map(known::nameOfClone).orElse(null);
    CloneRequest request = CloneRequest.ofDataset(version.pinnedName(), name);
    busyDuring(
        context.run(
            texts.get("change.trainAgain"),
            progress -> new RunStarter(context).vary(runId, request),
            context::openNewRun));
  }

  private void failed(Attempt attempt, Exception failure) {
    if (!changes.shows(attempt.base())) {
      context.notifications().failed(texts.get("change.saving", attempt.base().name()), failure);
      return;
    }
    String happened = FailureMessage.of(texts, failure).happened();
    obstacle.set(Optional.of(new Obstacle(texts.get("change.failed", happened), Optional.empty())));
    if (failure instanceof TrainyardException known && known.code() == ErrorCode.VERSION_CONFLICT) {
      List<String> items = Objects.requireNonNullElse(known.problem().choices(), List.of());
      changes.load(
          () -> changes.versions().get().ifPresent(now -> ask(attempt, now.newest(), items)));
    }
  }

  /** Offers the way out of a conflict about items that the newest version has changed, too. */
  private void ask(Attempt attempt, DatasetView newest, List<String> items) {
    boolean carriedOver = newest.id().equals(attempt.onto());
    Draft now = changes.draft().get();
    if (carriedOver && now.without(items).equals(now)) {
      return;
    }
    int number = newest.versionNumber();
    Runnable again =
        () -> {
          changes.change(draft -> draft.without(carriedOver ? items : List.of()));
          if (changes.draft().get().changesAnything()) {
            send(new Attempt(attempt.base(), newest.id(), attempt.train()));
          }
        };
    String sentence =
        carriedOver
            ? texts.get("change.conflict.items", number, items.size())
            : texts.get("change.conflict", number, new ChangeTexts(texts).of(newest));
    String title =
        texts.get(carriedOver ? "change.conflict.theirs" : "change.conflict.onto", number);
    obstacle.set(
        Optional.of(
            new Obstacle(sentence, Optional.of(new UserNotifications.Action(title, again)))));
  }
}
