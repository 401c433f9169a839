package io.trainyard.data.table;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.folder.FileKind;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.folder.LabelledArchive;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.split.SplitItems;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.cell.TextCells;
import io.trainyard.data.table.column.ColumnPreviews;
import io.trainyard.data.table.column.TextLengths;
import io.trainyard.data.table.file.TextFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Reads archives of .txt files. Holds the start of one file in memory.
 *
 * @param besideSounds whether they may be transcripts, which only class folders make a dataset
 */
public record TextFolderReader(boolean besideSounds) implements DataReader {
  /** Sets of pictures may have a few .txt files for each picture, with its boxes or captions. */
  private static final int TEXTS_PER_PICTURE = 10;

  @Override
  public boolean recognises(Upload upload) throws IOException {
    try (UntrustedZipFile zip = UntrustedZipFile.open(upload.file())) {
      long texts = zip.count(path -> path.ending().equals("txt"));
      return texts - TEXTS_PER_PICTURE * zip.count(TextFolderReader::isPicture) > 1;
    }
  }

  /** A file such as README has no extension, but is not counted as a picture. */
  private static boolean isPicture(ArchivePath path) {
    return path.isPicture() && (path.hasEnding() || !path.file().matches("[A-Z]+"));
  }

  @Override
  public ParsedDataset read(Upload upload) throws IOException {
    return FileStaging.read(upload, files -> read(upload, files));
  }

  private ParsedDataset read(Upload upload, FileStaging files) throws IOException {
    try (LabelledArchive training = files.open(upload.file(), FileKind.TEXTS, null)) {
      if (besideSounds && !training.hasClassFolders()) {
        throw DatasetErrors.invalidFile(ReasonCode.TEXTS_WITHOUT_CLASSES, upload.file().name());
      }
      TextStaging texts = new TextStaging(files, width(training));
      addAll(training, files, texts);
      if (upload.test().isPresent()) {
        try (LabelledArchive test =
            files.open(upload.test().get(), FileKind.TEXTS, files.classes())) {
          addAll(test, files, texts);
        }
      }

      return texts.toDataset();
    }
  }

  private static int width(LabelledArchive archive) throws IOException {
    TextLengths lengths = new TextLengths();
    // The second reading reports the faults.
    DatasetFaults unreported = new DatasetFaults();
    List<String> _ =
        archive.forEach((path, place, entry) ->
            unpack(archive, path, entry, unreported)
                .ifPresent(text -> lengths.add(text.text(), 1)));
    return lengths.width();
  }

  private static void addAll(LabelledArchive archive, FileStaging files, TextStaging texts)
      throws IOException {
    LabelledArchive.Visitor add =
        (path, place, entry) -> {
          Optional<TextFile> text = unpack(archive, path, entry, files.faults());
          if (text.isPresent()) {
            texts.add(text.get(), place, ItemOrigin.ofFile(path.whole()));
          }
        };
    files.notes().addAll(archive.forEach(add));
  }

  /** Returns empty after it added a fault. */
  private static Optional<TextFile> unpack(
      LabelledArchive archive, ArchivePath path, ZipEntry entry, DatasetFaults faults)
      throws IOException {
    ImportNote fault;
    try (InputStream in = archive.zip().open(entry)) {
      Optional<TextFile> file = TextFile.read(path.toString(), in, archive.zip().file().encoding());
      if (file.isPresent() && !TextCells.of(file.get().text()).isEmpty()) {
        return file;
      }
      fault = file.isPresent() ? ImportNote.FAULT_EMPTY : ImportNote.FAULT_NO_TEXT;
    } catch (ZipException | EOFException e) {
      fault = ImportNote.FAULT_CUT_OFF;
    }
    faults.add(DatasetFault.ofFile(path.toString(), fault.sentence()));
    return Optional.empty();
  }

  /** Stages texts from files as the rows of a table with one column. Not thread-safe. */
  private static final class TextStaging {
    private static final String TEXT = "text";
    private static final String CLASS = "class";
    private static final int SAMPLES = 20;

    private final FileStaging files;
    private final StagedTexts texts;
    private final List<ItemSample> samples = new ArrayList<>();
    private final Set<String> sampledLabels = new HashSet<>();
    private @Nullable String firstDoubt;
    private long items;

    /** Takes the bytes that are kept of each text. */
    TextStaging(FileStaging files, int width) {
      this.files = files;
      this.texts = new StagedTexts(List.of(TEXT), new TextSlots(List.of(width)));
    }

    void add(TextFile file, SplitAndClass place, ItemOrigin origin) throws IOException {
      ByteBuffer item = ByteBuffer.allocate(texts.bytes());
      texts.write(List.of(file.text()), item);
      files.add(place, item.array(), origin);
      items++;
      firstDoubt = firstDoubt == null ? file.doubt() : firstDoubt;
      String label = place.className().orElseThrow();
      if (samples.size() < SAMPLES && sampledLabels.add(label)) {
        samples.add(ItemSample.row(label, List.of(TextCells.shown(TextCells.of(file.text())))));
      }
    }

    ParsedDataset toDataset() throws IOException {
      Optional.ofNullable(firstDoubt).ifPresent(files.notes()::add);
      files.notes().addAll(texts.warnings());
      SplitItems staged = files.split(texts.bytes(), List.of(), null);
      TagLabel tags = files.tagLabel();
      String label = tags != null ? tags.column() : files.numberLabel() == null ? CLASS : "number";
      TablePreparation preparation =
          new TablePreparation(
              ImputationAndScaling.inputs(staged, List.of(), List.of(), texts),
              List.of(TEXT, label),
              /* header= */ true,
              label,
              ",",
              texts.columns(),
              files.numberLabel(),
              files.tagLabel(),
              /* labelUnit= */ null);
      StagedRowEncoder trained = new StagedRowEncoder(preparation, List.of());
      int counted = (int) Math.min(ColumnPreview.MAX_COUNTED, items);
      ColumnPreview column = ColumnPreviews.ofTexts(preparation.texts().get(0), counted);
      return files.toDataset(
          staged,
          DatasetManifest.TABULAR_CLASSIFICATION,
          trained::items,
          preparation,
          new SplitItems.Preview(
              preparation.features(), preparation.learnedColumns(), samples, List.of(column)));
    }
  }
}
