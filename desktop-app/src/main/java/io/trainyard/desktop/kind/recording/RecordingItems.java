package io.trainyard.desktop.kind.recording;

import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.kind.ExampleRequest;
import io.trainyard.desktop.kind.FileButtons;
import io.trainyard.desktop.kind.GivenFiles;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.kind.ItemInput;
import io.trainyard.desktop.kind.ModelItems;
import io.trainyard.desktop.kind.Questions;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.material2.Material2MZ;

/** The recordings that a model takes. They can only be given as a file or a folder. */
public record RecordingItems(SeriesPreparation preparation) implements ModelItems {
  /** The master finds the channels of each model in the file. */
  @Override
  public boolean sameAs(ModelItems other) {
    return other instanceof RecordingItems;
  }

  @Override
  public Optional<ItemDrawing> drawing(Path file) throws IOException {
    return RecordingTable.read(file, preparation).map(RecordingDrawing::new);
  }

  @Override
  public String hintKey() {
    return "models.takes.recording";
  }

  @Override
  public ExampleRequest exampleRequest() {
    return ExampleRequest.ofFile("recording.csv");
  }

  @Override
  public ItemInput newInput(PageContext context, FileButtons files, Questions questions) {
    Translations texts = context.texts();
    Node hint =
        new EmptyStatePanel(
            Material2MZ.SHOW_CHART,
            texts.get("models.recordings.drop"),
            texts.get("models.recordings.hint"));
    Node card =
        new TitledCard(
            texts.get("models.recordings"), hint, new HBox(8, files.file(), files.folder()));
    card.getStyleClass().add("drawing-card");
    return () -> card;
  }

  @Override
  public GivenFiles recognise(List<Path> given) {
    return given.size() == 1 ? new GivenFiles.Whole(given.get(0)) : new GivenFiles.Unfit();
  }
}
