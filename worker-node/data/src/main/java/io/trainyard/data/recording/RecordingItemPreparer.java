package io.trainyard.data.recording;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts recordings that are sent as lists of values, for one request. */
public final class RecordingItemPreparer implements ItemPreparer {
  private static final int SHOWN_CHANNELS = 10;

  private final SeriesPreparation preparation;
  private final NewRecordings recordings;

  public RecordingItemPreparer(SeriesPreparation preparation) {
    this.preparation = preparation;
    this.recordings = new NewRecordings(preparation);
  }

  private static PreparedItem prepare(NewRecordings.Found recording) {
    return new PreparedItem(ItemContent.of(recording.item().get()), null, recording.notes(), null);
  }

  @Override
  public SeriesPreparation preparation() {
    return preparation;
  }

  @Override
  public void checkKind(Class<? extends Item> kind) {
    if (kind != Item.Values.class) {
      throw refused("This model was trained on recordings. Send a file of them, or as \"item\"");
    }
  }

  @Override
  public PreparedItem prepare(Item item) {
    List<@Nullable Object> values = ((Item.Values) item).values();
    int count = preparation.channels().size();
    int lists = ((Item.Values) item).lists();
    if ((lists != 0 && lists != count)
        || values.size() % count != 0
        || values.stream().anyMatch(value -> value != null && !(value instanceof Number))) {
      throw refused("This model needs");
    }
    int steps = values.size() / count;
    double[][] channels = new double[count][steps];
    for (int i = 0; i < values.size(); i++) {
      channels[i / steps][i % steps] =
          values.get(i) instanceof Number number ? number.doubleValue() : Double.NaN;
    }
    return prepare(recordings.of(channels));
  }

  private TrainyardException refused(String start) {
    return TrainyardException.ofField(
        ErrorCode.INVALID_ITEM,
        "item",
        "%s a list of numbers for each channel: %s."
            .formatted(start, Words.some(preparation.channelNames(), SHOWN_CHANNELS)));
  }

  @Override
  public List<String> read(DatasetFile file, Path scratch, List<String> classes, ItemSink sink)
      throws IOException {
    List<String> columns = NewRecordings.Found.COLUMNS;
    sink.begin(columns, new ItemSink.LabelColumn("label", columns.size() - 1, null));
    recordings.read(
        file,
        classes,
        scratch,
        found -> sink.add(found.name(), found.cells(), () -> prepare(found)));
    return notes();
  }

  @Override
  public List<String> notes() {
    return recordings.notes();
  }
}
