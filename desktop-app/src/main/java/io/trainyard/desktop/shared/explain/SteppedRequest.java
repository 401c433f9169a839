package io.trainyard.desktop.shared.explain;

import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.TaskRunner;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/**
 * Asks the master for the steps of an answer, with one request at a time. A newer question takes
 * over after the running step. Use it on the JavaFX thread.
 */
public final class SteppedRequest<T> {
  private final TaskRunner tasks;
  private final ToIntFunction<T> stepsOf;
  private final ReadOnlyObjectWrapper<Optional<T>> answer =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.Done());
  private @Nullable IntFunction<T> question;
  private long questions;
  private long completed = -1;
  private boolean pending;
  private boolean outdated;

  public sealed interface State {
    record Working(double fraction) implements State {}

    record Done() implements State {}

    record Cancelled() implements State {}

    record Failed(Exception failure) implements State {}
  }

  public SteppedRequest(TaskRunner tasks, ToIntFunction<T> stepsOf) {
    this.tasks = tasks;
    this.stepsOf = stepsOf;
  }

  /** It belongs to the previous question until the first step has arrived. */
  public ReadOnlyObjectProperty<Optional<T>> answer() {
    return answer.getReadOnlyProperty();
  }

  public ReadOnlyObjectProperty<State> state() {
    return state.getReadOnlyProperty();
  }

  /** The function blocks, and receives the step, from 1. */
  public void ask(IntFunction<T> newest) {
    question = newest;
    questions++;
    state.set(new State.Working(0));
    refresh();
  }

  /**
   * Repeats the question for a newer model. Running steps go on, because checkpoints may come
   * faster than answers, and a complete answer stays until the next one is complete.
   */
  void refresh() {
    outdated = pending;
    if (!pending && question != null && !(state.get() instanceof State.Cancelled)) {
      send(question, 1);
    }
  }

  void retry() {
    Optional.ofNullable(question).ifPresent(this::ask);
  }

  void cancel() {
    questions++;
    answer.set(Optional.empty());
    state.set(new State.Cancelled());
  }

  public void clear() {
    question = null;
    cancel();
    state.set(new State.Done());
  }

  private void send(IntFunction<T> asked, int step) {
    long number = questions;
    pending = true;
    tasks.start(
        BackgroundTask.unlisted("explain", progress -> asked.apply(step))
            .onSuccess(result -> ended(number, () -> received(asked, step, result)))
            .onFailure(failure -> ended(number, () -> failed(failure))));
  }

  private void ended(long number, Runnable handler) {
    pending = false;
    if (number == questions) {
      handler.run();
    }
    if (outdated) {
      refresh();
    }
  }

  private void received(IntFunction<T> asked, int step, T result) {
    int steps = stepsOf.applyAsInt(result);
    if (step >= steps || completed != questions) {
      answer.set(Optional.of(result));
      state.set(step >= steps ? new State.Done() : new State.Working((double) step / steps));
    }
    if (step < steps) {
      send(asked, step + 1);
    } else {
      completed = questions;
    }
  }

  private void failed(Exception failure) {
    answer.set(Optional.empty());
    state.set(new State.Failed(failure));
  }
}
