package io.trainyard.data.item;

import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TextColumn;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The texts behind the numbers of an item. Each has a slot of a fixed size with its UTF-8, followed
 * by zeros, so that all items of a dataset are equally large.
 *
 * @param widths the size of each slot in bytes
 */
public record TextSlots(List<Integer> widths) {
  public static final TextSlots NONE = new TextSlots(List.of());

  public TextSlots {
    widths = List.copyOf(widths);
    if (widths.stream().anyMatch(width -> width < 1 || width > TextColumn.MAX_BYTES)
        || widths.size() > TextColumn.MAX_COLUMNS) {
      throw new IllegalArgumentException("the sizes of its texts are not supported");
    }
  }

  public static TextSlots of(@Nullable Preparation preparation) {
    return preparation == null
        ? NONE
        : new TextSlots(preparation.texts().stream().map(TextColumn::bytes).toList());
  }

  public int bytes() {
    return widths.stream().mapToInt(Integer::intValue).sum();
  }

  /** Returns the longest start of a text whose UTF-8 has at most so many bytes. */
  public static String cut(String text, int maxBytes) {
    int bytes = 0;
    for (int at = 0; at < text.length(); ) {
      int character = text.codePointAt(at);
      bytes += character < 0x80 ? 1 : character < 0x800 ? 2 : character < 0x10000 ? 3 : 4;
      if (bytes > maxBytes) {
        return text.substring(0, at);
      }
      at += Character.charCount(character);
    }
    return text;
  }

  /** Fills all slots, and cuts the texts that are too long. No text may contain U+0000. */
  public void write(List<String> texts, ByteBuffer into) {
    for (int i = 0; i < widths.size(); i++) {
      byte[] text = cut(texts.get(i), widths.get(i)).getBytes(StandardCharsets.UTF_8);
      into.put(text).put(new byte[widths.get(i) - text.length]);
    }
  }

  public List<String> read(byte[] raw, int offset) {
    List<String> texts = new ArrayList<>();
    int start = offset;
    for (int width : widths) {
      int length = 0;
      while (length < width && raw[start + length] != 0) {
        length++;
      }
      texts.add(new String(raw, start, length, StandardCharsets.UTF_8));
      start += width;
    }
    return List.copyOf(texts);
  }
}
