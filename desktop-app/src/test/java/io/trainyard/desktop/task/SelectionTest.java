package io.trainyard.desktop.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SelectionTest {
  private final ManualTaskExecutor executor = new ManualTaskExecutor();
  private final Selection selection = new Selection();
  private final List<String> answers = new ArrayList<>();

  private void askAbout(String name) {
    start(progress -> name);
    start(progress -> {
      throw new IOException(name + " failed");
    });
  }

  private void start(BlockingWork<String> work) {
    BackgroundTask<String> task =
        BackgroundTask.unlisted("", work)
            .onSuccess(answers::add)
            .onFailure(failure -> answers.add(String.valueOf(failure.getMessage())));
    executor.tasks().start(selection.guard(task));
  }

  @Test
  void onlyResultsAndFailuresOfThePresentSelectionArrive() {
    askAbout("first");
    selection.changed();
    askAbout("second");

    executor.doAll();

    assertThat(answers).containsExactly("second", "second failed");
  }
}
