package io.trainyard.desktop.kind;

import io.trainyard.client.FileToClassify;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The items that one model takes, and how the user gives them. */
public interface ModelItems {
  /** The key of the sentence that tells the user what to give. */
  String hintKey();

  /** What the user's data calls the label, such as "survived"; empty if it has no name there. */
  default Optional<String> labelName() {
    return Optional.empty();
  }

  /** Whether its input starts with a row of the dataset. */
  default boolean startsWithRow() {
    return false;
  }

  /** The heading for a column that the master puts before its answers for a file. */
  default String heading(Translations texts, String column) {
    return column;
  }

  /** Whether a model with an encoder can find training items that are like a given file. */
  default boolean hasSimilarItems() {
    return true;
  }

  /** The parts of an item for which the master can tell how much they decide. */
  enum Parts {
    NONE,
    REGIONS,
    WORDS
  }

  default Parts parts() {
    return Parts.NONE;
  }

  /** Draws the only item of a file; empty if the window cannot read it. Blocks. */
  default Optional<ItemDrawing> drawing(Path file) throws IOException {
    return Optional.empty();
  }

  /** Whether one item can be given to both models. */
  default boolean sameAs(ModelItems other) {
    return equals(other);
  }

  /** A request that a program could send. */
  ExampleRequest exampleRequest();

  /** Creates the card in which the user gives one item. Use it on the JavaFX thread. */
  ItemInput newInput(PageContext context, FileButtons files, Questions questions);

  /** Finds out what files and folders stand for. Blocks. */
  GivenFiles recognise(List<Path> given);

  /** The given folder, if it has a table that may list its files. Blocks. */
  default Optional<Path> folderWithTable(List<Path> given) {
    return FileToClassify.folderWithTable(given);
  }
}
