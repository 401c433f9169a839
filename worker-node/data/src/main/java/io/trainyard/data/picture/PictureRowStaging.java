package io.trainyard.data.picture;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.PictureColumns;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.picture.table.RowLabels;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableWarnings;
import java.io.IOException;
import java.util.Map;

/** Stages the pictures in the rows of a table, in whichever form these have them. */
record PictureRowStaging(FileStaging files, PictureStaging pictures, RowLabels labels) {
  static PictureRowStaging of(
      FileStaging files, Upload upload, ProfiledTable table, RowLabels labels) {
    if (labels.column().isNumberLabel()) {
      files.labelAsNumber(Words.printable(labels.column().name()));
    }
    files.notes().addAll(table.text().warnings());
    files.notes().addAll(TableWarnings.skippedLines(table.notes()));
    return new PictureRowStaging(files, new PictureStaging(files, upload.options()), labels);
  }

  void forEach(ProfiledTable rows, boolean test, RowLabels.Visitor visitor) throws IOException {
    labels.forEach(rows, test, files.faults(), visitor);
  }

  void leaveOut(ItemOrigin origin, UnreadablePictureException why) {
    files
        .faults()
        .add(
            DatasetFault.ofLine(
                origin.file(), origin.line(), null, String.valueOf(why.getMessage())));
  }

  /** Takes {@code source}, which names the columns with the pictures for people. */
  ParsedDataset toDataset(PictureColumns columns, String source) throws IOException {
    files.notes().addAll(labels.notes());
    labels.splitNote().ifPresent(files.warnings()::add);
    return pictures
        .toDataset(columns)
        .with(
            DataWarning.of(
                ImportNote.READ_AS_PICTURES, Map.of("as", "table"), source, columns.label()));
  }
}
