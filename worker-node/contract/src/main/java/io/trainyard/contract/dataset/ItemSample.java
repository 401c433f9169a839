package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.detection.ObjectBox;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One item of a dataset for display: a picture or a row of values.
 *
 * @param label name of the item's class
 * @param png the picture as a PNG in base64, at most 64 pixels a side, or 256 if it is asked for by
 *     position; null for a row
 * @param values the values of a table row or of an item that is no picture; null for a picture
 * @param texts the texts of a stored row by the names of their columns; null if it has none. The
 *     values have their lengths in characters
 * @param file the path of the picture or text in its upload, or the name of a row's table if two
 *     were uploaded. This and the following are set only for items that are asked for by position,
 *     and only if the dataset knows them
 * @param line where the row starts in its table, from 1
 * @param cells the cells of the row by the names of their columns, as the table had them. Without a
 *     line, they are restored from the item: rounded, and with gaps filled
 * @param recording set for a recording, whose values are the range of each channel
 * @param wav a clip of sound as a WAV file in base64: 16 bits, mono, 16 kHz
 * @param boxes the objects of a picture, in fractions of its width and height; null unless the
 *     label is boxes
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ItemSample(
    String label,
    @Nullable String png,
    @Nullable List<String> values,
    @Nullable Map<String, String> texts,
    @Nullable String file,
    @Nullable Long line,
    @Nullable Map<String, String> cells,
    @Nullable RecordingSample recording,
    @Nullable String wav,
    @Nullable List<ObjectBox> boxes) {
  public ItemSample {
    cells = cells == null ? null : Collections.unmodifiableMap(new LinkedHashMap<>(cells));
    values = values == null ? null : List.copyOf(values);
    texts = texts == null ? null : Collections.unmodifiableMap(new LinkedHashMap<>(texts));
  }

  /** Creates an item without texts, origin or boxes. */
  public static ItemSample of(String label, @Nullable String png, @Nullable List<String> values) {
    return new ItemSample(label, png, values, null, null, null, null, null, null, null);
  }

  public static ItemSample picture(String label, byte[] png) {
    return ItemSample.of(label, Base64.getEncoder().encodeToString(png), null);
  }

  /** Like every sample without a picture, it has a list of values, which is empty. */
  public static ItemSample clip(String label, byte[] wav) {
    String file = Base64.getEncoder().encodeToString(wav);
    return new ItemSample(label, null, List.of(), null, null, null, null, null, file, null);
  }

  /** A recording, with the range of each channel as its values. */
  public static ItemSample ofRecording(String label, List<String> ranges, RecordingSample sample) {
    return new ItemSample(label, null, ranges, null, null, null, null, sample, null, null);
  }

  public static ItemSample row(String label, List<String> values) {
    return ItemSample.of(label, null, values);
  }

  public ItemSample withoutCells(List<String> columns) {
    Map<String, String> kept = new LinkedHashMap<>(cells == null ? Map.of() : cells);
    columns.forEach(kept::remove);
    return new ItemSample(
        label, png, values, texts, file, line, kept.isEmpty() ? null : kept, recording, wav, boxes);
  }

  /** The PNG file of a picture; empty for a row. */
  public byte[] picture() {
    return png == null ? new byte[0] : Base64.getDecoder().decode(png);
  }
}
