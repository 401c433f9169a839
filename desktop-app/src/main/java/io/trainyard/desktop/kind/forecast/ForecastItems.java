package io.trainyard.desktop.kind.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.desktop.kind.FileButtons;
import io.trainyard.desktop.kind.GivenFiles;
import io.trainyard.desktop.kind.ItemInput;
import io.trainyard.desktop.kind.ModelItems;
import io.trainyard.desktop.kind.Questions;
import io.trainyard.desktop.kind.recording.RecordingItems;
import io.trainyard.desktop.page.PageContext;
import java.nio.file.Path;
import java.util.List;

/** A forecast takes a table with a newer history. */
public record ForecastItems(ForecastPreparation forecast) implements ModelItems {
  @Override
  public String hintKey() {
    return "models.takes.row";
  }

  @Override
  public ItemInput newInput(PageContext context, FileButtons files, Questions questions) {
    return new RecordingItems().newInput(context, files, questions);
  }

  @Override
  public GivenFiles recognise(List<Path> given) {
    return given.size() == 1 ? new GivenFiles.Whole(given.get(0)) : new GivenFiles.Unfit();
  }
}
