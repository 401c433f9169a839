package io.trainyard.desktop.page.datasets;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.task.ManualTaskExecutor;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import javafx.scene.control.ComboBox;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class LabelChoiceTest {
  private static final Translations ENGLISH = new Translations(Language.ENGLISH);

  private final FakeDatasetApi api = new FakeDatasetApi();
  private final ManualTaskExecutor tasks = new ManualTaskExecutor();
  private final DatasetsViewModel datasets =
      new DatasetsViewModel(
          api,
          tasks.tasks(),
          ENGLISH,
          (what, failure) -> {
            throw new AssertionError(what, failure);
          });
  private final UploadPreviewViewModel viewModel =
      new UploadPreviewViewModel(api, tasks.tasks(), ENGLISH, datasets);

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  @Test
  void showsTheLabelWithoutChangingIt() throws Exception {
    assertThat(choose("survived")).isEqualTo("survived");
    assertThat(api.requests).isEmpty();
  }

  @Test
  void anotherColumnBecomesTheLabel() throws Exception {
    choose("fare");

    assertThat(api.requests).singleElement().asString().contains("label=fare");
  }

  @Test
  void aRefusedChoiceIsTakenBack() throws Exception {
    api.refusal = new TrainyardException(ErrorCode.INVALID_DATASET, "name has 891 values.");

    assertThat(choose("name")).isEqualTo("survived");
    assertThat(viewModel.error().get()).isPresent();
  }

  /** Returns the column that is shown after the master's answer. */
  private Object choose(String name) throws Exception {
    return WindowThread.get(
        () -> {
          viewModel.show(api.staged);
          ComboBox<?> column =
              (ComboBox<?>) new LabelChoice(viewModel, ENGLISH).node().lookup("#label-column");
          column
              .getSelectionModel()
              .select(column.getItems().stream().map(String::valueOf).toList().indexOf(name));
          tasks.doAll();
          return column.getValue();
        });
  }
}
