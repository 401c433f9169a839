package io.trainyard.desktop.kind.picture;

import io.trainyard.client.FileToClassify;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.kind.ExampleRequest;
import io.trainyard.desktop.kind.FileButtons;
import io.trainyard.desktop.kind.GivenFiles;
import io.trainyard.desktop.kind.ItemInput;
import io.trainyard.desktop.kind.ModelItems;
import io.trainyard.desktop.kind.Questions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The pictures that a model takes. If it was trained on drawings, the user can draw one. */
public record PictureItems(boolean drawable, boolean detects) implements ModelItems {

  @Override
  public boolean hasSimilarItems() {
    return !detects;
  }

  @Override
  public String hintKey() {
    return drawable ? "models.takes.drawing" : "models.takes.picture";
  }

  @Override
  public Parts parts() {
    return detects ? Parts.NONE : Parts.REGIONS;
  }

  @Override
  public ExampleRequest exampleRequest() {
    return new ExampleRequest(false, "image/jpeg", "@picture.jpg");
  }

  @Override
  public ItemInput newInput(PageContext context, FileButtons files, Questions questions) {
    return new PictureInput(context, files, questions, this);
  }

  @Override
  public GivenFiles recognise(List<Path> given) {
    List<FileToClassify> files = FileToClassify.of(given);
    if (!detects && files.size() == 1 && files.get(0).kind() == FileToClassify.Kind.TABLE) {
      // Only the master can tell whether its rows are pictures.
      return new GivenFiles.Whole(files.get(0).path());
    }
    List<Path> pictures = GivenFiles.paths(files, FileToClassify.Kind.PICTURE);
    return pictures.isEmpty() ? new GivenFiles.Unfit() : new GivenFiles.Items(pictures, true);
  }

  /** The tables beside the pictures of a detector are annotations. */
  @Override
  public Optional<Path> folderWithTable(List<Path> given) {
    return detects ? Optional.empty() : FileToClassify.folderWithTable(given);
  }
}
