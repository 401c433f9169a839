package io.trainyard.node.dataset.upload;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.dataset.FreeDiskCheck;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.DatasetUpload.Content;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates temporary folders for reading uploads. Blocking. Safe for use by any thread. */
public record StagingDirectories(FreeDiskCheck disk) {
  private static final Logger LOG = LoggerFactory.getLogger(StagingDirectories.class);

  /** Folders with this prefix are deleted when a node starts. */
  private static final String PREFIX = "upload-read-";

  /** Creates a folder; throws INSUFFICIENT_STORAGE if the disk is nearly full. */
  public StagingDirectory create() {
    disk.check();
    return createIn(disk.folder(), PREFIX);
  }

  private static StagingDirectory createIn(Path folder, String prefix) {
    try {
      return new StagingDirectory(Files.createTempDirectory(folder, prefix));
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INSUFFICIENT_STORAGE, "The folder " + folder + " cannot be used.", e);
    }
  }

  /** A temporary folder; closing it deletes it with its content. */
  public record StagingDirectory(Path folder) implements AutoCloseable {

    StagingDirectory createInner() {
      return createIn(folder, "items-");
    }

    DatasetUpload takeFilesOf(DatasetUpload upload) {
      return new DatasetUpload(
          upload.name(),
          moveHere(upload.content()),
          upload.options(),
          upload.ask(),
          upload.submittedBy());
    }

    private Content moveHere(Content content) {
      if (content instanceof Content.Idx idx) {
        return new Content.Idx(
            moveHere(idx.trainImages()),
            moveHere(idx.trainLabels()),
            moveHereIfPresent(idx.testImages()),
            moveHereIfPresent(idx.testLabels()),
            idx.name());
      }
      if (content instanceof Content.Csv csv) {
        return new Content.Csv(moveHere(csv.table()), moveHereIfPresent(csv.test()));
      }
      Content.Pictures pictures = (Content.Pictures) content;
      return new Content.Pictures(moveHere(pictures.archive()), moveHereIfPresent(pictures.test()));
    }

    private UploadedFile moveHere(UploadedFile file) {
      return new UploadedFile(moveHere(file.path()), file.name());
    }

    private @Nullable UploadedFile moveHereIfPresent(@Nullable UploadedFile file) {
      return file == null ? null : moveHere(file);
    }

    private @Nullable Path moveHereIfPresent(@Nullable Path file) {
      return file == null ? null : moveHere(file);
    }

    private Path moveHere(Path file) {
      try {
        return PatientFiles.move(file, folder.resolve(file.getFileName()));
      } catch (IOException e) {
        throw new TrainyardException(ErrorCode.INTERNAL, "A file of an upload cannot be moved.", e);
      }
    }

    @Override
    public void close() {
      try {
        PatientFiles.deleteTree(folder);
      } catch (IOException e) {
        LOG.atWarn()
            .addKeyValue("folder", folder)
            .setCause(e)
            .log("A temporary folder could not be deleted");
      }
    }
  }
}
