package io.trainyard.cli.predict;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.model.ModelLookup;
import io.trainyard.client.FileToClassify;
import io.trainyard.client.TextFiles;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.Preparation.FolderUse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The files and folders that a user gives to a model. */
record GivenFiles(CommandContext context, String model, List<Path> files) {

  private Optional<Preparation> preparation() {
    TrainyardClient client = context.client();
    return Optional.ofNullable(
        client.models().inputs(ModelLookup.runId(client, model)).preparation());
  }

  /** The model decides what a folder or a .txt file stands for, and is asked only about those. */
  List<FileToClassify> recognise() {
    if (UsageException.ifRefused(() -> FileToClassify.mayHaveRecordings(files))
        && folderUse(preparation()) == FolderUse.WHOLE) {
      return UsageException.ifRefused(() -> FileToClassify.ofRecordings(files));
    }
    Optional<Preparation> preparation =
        UsageException.ifRefused(() -> TextFiles.areAmong(files))
            ? preparation()
            : Optional.empty();
    if (folderUse(preparation) == FolderUse.NONE && files.stream().anyMatch(Files::isDirectory)) {
      throw new UsageException("This model takes the rows of a table: give a table, not a folder.");
    }
    Optional<TextFiles> textFiles =
        preparation.flatMap(Preparation::textFileTable).map(TextFiles::new);
    return UsageException.ifRefused(
        () -> textFiles.isPresent() ? textFiles.get().of(files) : FileToClassify.of(files));
  }

  private static FolderUse folderUse(Optional<Preparation> preparation) {
    return preparation.map(Preparation::folderUse).orElse(FolderUse.ITEM_FILES);
  }
}
