package io.trainyard.desktop.shared.media;

import io.trainyard.client.ScriptsClient;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RunMedia.Series;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/**
 * The media of a script, and the step that the user has chosen. At the newest step, the choice
 * moves on with the run. One request for content runs at a time. Use it on the JavaFX thread.
 */
final class MediaViewModel {
  private static final int REFRESHES_BETWEEN_POLLS = 4;

  /** The last media may reach the history after the run has ended. */
  private static final int POLLS_AFTER_END = 3;

  /** A series, and an index into its steps. */
  record Choice(Series series, int index) {
    long step() {
      return series.steps().get(index);
    }

    boolean isNewest() {
      return index == series.steps().size() - 1;
    }

    boolean isOf(Series other) {
      return series.name().equals(other.name()) && series.kind() == other.kind();
    }

    /** Returns the newest step if this one is, and else the last that is not after this one. */
    Choice in(Series other) {
      long upTo = other.steps().stream().filter(step -> isNewest() || step <= step()).count();
      return new Choice(other, (int) Math.max(0, upTo - 1));
    }
  }

  private final PageContext context;
  private final Selection selection = new Selection();
  private final ReadOnlyObjectWrapper<List<Series>> series = new ReadOnlyObjectWrapper<>(List.of());
  private final ReadOnlyObjectWrapper<Optional<Choice>> choice =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyObjectWrapper<Optional<MediaContent>> content =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private String runId = "";
  private @Nullable Choice loaded;
  private int pollsLeft;
  private int refreshes;
  private boolean polling;
  private boolean loading;
  private boolean seen;

  /** The pictures of a new step may come in several batches, so it is loaded a second time. */
  private boolean unsettled;

  MediaViewModel(PageContext context) {
    this.context = context;
  }

  ReadOnlyObjectProperty<List<Series>> series() {
    return series.getReadOnlyProperty();
  }

  ReadOnlyObjectProperty<Optional<Choice>> choice() {
    return choice.getReadOnlyProperty();
  }

  /** It belongs to the previous choice until that of the present one has arrived. */
  ReadOnlyObjectProperty<Optional<MediaContent>> content() {
    return content.getReadOnlyProperty();
  }

  /** Call it four times a second; with null between two runs. */
  void refresh(@Nullable RunView run) {
    String id = run == null || run.script() == null ? "" : run.runId();
    if (!id.equals(runId)) {
      open(id);
    }
    if (run == null || id.isEmpty()) {
      return;
    }
    pollsLeft = run.state().isTerminal() ? pollsLeft : POLLS_AFTER_END;
    if (refreshes++ % REFRESHES_BETWEEN_POLLS == 0 && pollsLeft > 0 && !polling) {
      poll();
    }
  }

  private void open(String id) {
    selection.changed();
    runId = id;
    loaded = null;
    pollsLeft = 1;
    refreshes = 0;
    polling = false;
    loading = false;
    choice.set(Optional.empty());
    series.set(List.of());
    content.set(Optional.empty());
  }

  private void poll() {
    String id = runId;
    polling = true;
    context
        .start(
            selection.guard(
                BackgroundTask.unlisted(id, progress -> context.client().scripts().media(id))
                    .onSuccess(media -> listed(media.series()))
                    .orLog("The media of a run cannot be listed")))
        .onEnd(selection.guardAction(() -> polling = false));
  }

  private void listed(List<Series> now) {
    pollsLeft--;
    if (unsettled) {
      loaded = null;
    }
    Optional<Choice> before = choice.get();
    if (!now.equals(series.get())) {
      series.set(now);
      now.stream()
          .filter(each -> before.map(it -> it.isOf(each)).orElse(true))
          .findFirst()
          .ifPresent(this::choose);
    }
    unsettled = !choice.get().map(Choice::step).equals(before.map(Choice::step));
    load();
  }

  void choose(Series next) {
    Choice newest = new Choice(next, next.steps().size() - 1);
    choose(choice.get().map(before -> before.in(next)).orElse(newest));
  }

  void chooseStep(int index) {
    choice.get().ifPresent(before -> choose(new Choice(before.series(), index)));
  }

  void choose(Choice next) {
    choice.set(Optional.of(next));
    load();
  }

  /** Content is only loaded while it can be seen. */
  void setSeen(boolean now) {
    seen = now;
    load();
  }

  private void load() {
    Choice wanted = choice.get().orElse(null);
    if (!seen || loading || wanted == null || isLoaded(wanted)) {
      return;
    }
    String id = runId;
    loading = true;
    loaded = wanted;
    context.start(
        selection.guard(
            BackgroundTask.unlisted(id, progress -> fetch(id, wanted))
                .onSuccess(this::received)
                .onFailure(failure -> received(new MediaContent.Failed(failure)))));
  }

  private boolean isLoaded(Choice wanted) {
    return loaded != null && loaded.isOf(wanted.series()) && loaded.step() == wanted.step();
  }

  private MediaContent fetch(String id, Choice wanted) {
    ScriptsClient scripts = context.client().scripts();
    Series of = wanted.series();
    return MediaContent.load(
        of, wanted.index(), step -> scripts.media(id, of.name(), step).items());
  }

  private void received(MediaContent arrived) {
    loading = false;
    content.set(Optional.of(arrived));
    if (arrived instanceof MediaContent.Failed) {
      // The next poll that the master answers loads it again.
      unsettled = true;
      pollsLeft = Math.max(1, pollsLeft);
    }
    load();
  }
}
