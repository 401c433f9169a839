package io.trainyard.data.table;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.split.SplitItems;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.cell.TextCells;
import io.trainyard.data.table.column.ColumnPreviews;
import io.trainyard.data.table.file.TextFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Stages texts from files as the rows of a table with one column. Not thread-safe. */
public final class TextStaging {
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
  public TextStaging(FileStaging files, int width) {
    this.files = files;
    this.texts = new StagedTexts(List.of(TEXT), new TextSlots(List.of(width)));
  }

  public void add(TextFile file, SplitAndClass place, ItemOrigin origin) throws IOException {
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

  public ParsedDataset toDataset() throws IOException {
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
