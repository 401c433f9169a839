package io.trainyard.desktop.text;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.internal.text.BracketedNote;
import io.trainyard.contract.internal.text.ItemSentences;
import io.trainyard.contract.internal.text.StoredSentence;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Words what people should know about an import in the language of the window. Thread-safe. */
public record ImportNoteTexts(Translations texts) {
  private static final List<String> MORE = List.of("list.more");

  /** The keys of the endings that say how many other items have the same fault. */
  private static final List<String> LIKE_OTHERS =
      List.of("fault.like.line", "fault.like.lines", "fault.like.file", "fault.like.files");

  /** An unknown sentence stays in English. */
  public String of(String sentence) {
    return find(sentence).orElse(sentence);
  }

  /** The place of an invalid item, and why it is invalid. */
  public String of(DatasetFault fault) {
    return new ItemSentences(texts.sentences()).place(fault.file(), fault.line(), fault.column())
        + " "
        + ofFault(fault.why());
  }

  /** Why an item is invalid, and how many others have the same fault. */
  String ofFault(String why) {
    return withCount(LIKE_OTHERS, why, this::of);
  }

  private Optional<String> find(String sentence) {
    return ImportNote.find(sentence).map(this::words);
  }

  private String words(ImportNote.Found found) {
    Object[] values = found.values().stream().map(this::value).toArray();
    if (found.note() == ImportNote.PICTURES_SCALED) {
      // The shared sentence has the rows first, and offers a choice that an upload no longer has.
      return texts.get(
          "datasets.scaled",
          values[0],
          values[1],
          PictureSizes.turned(values[2].toString(), " × "));
    }
    return texts.sentences().get("note." + found.note(), values);
  }

  private Object value(Object value) {
    return value instanceof String text
        ? withCount(MORE, text, list -> BracketedNote.reword(list, this::find))
        : value;
  }

  /** Words a text that may end with a count in the form of one of the keys. */
  private String withCount(List<String> keys, String text, UnaryOperator<String> beginning) {
    for (String key : keys) {
      List<Object> parts = new StoredSentence(key).read(text).orElse(null);
      if (parts != null) {
        return texts.sentences().get(key, beginning.apply(parts.get(0).toString()), parts.get(1));
      }
    }
    return beginning.apply(text);
  }
}
