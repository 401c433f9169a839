package io.trainyard.data.table.column;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.data.staging.DatasetErrors;
import java.util.List;
import java.util.regex.Pattern;

/** Decides which columns of words are treated as text. */
public final class TextDetection {
  /** Up to this many different sentences are the answers of a form, or the names of classes. */
  private static final int FEW_VALUES = 20;

  /** A category has no number of its own for more values. */
  private static final int MANY_VALUES = 100;

  private static final Pattern TEXT_NAME =
      Pattern.compile(
          "(text|review|comment|message|sentence|tweet|utterance|query|question|headline|subject"
              + "|description|feedback|summary|content|body|phrase)s?|sms|texte|texto|testo|tekst"
              + "|satz|kommentar|nachricht|bewertung|текст|отзыв|文本|内容|评论|テキスト|本文|텍스트");
  private static final Pattern OTHER_NAME =
      Pattern.compile(
          "names?|.*address|street|url|link|path|author|adresse|anschrift|nombre|nom|nome|имя|фио"
              + "|адрес|.*(姓名|名称|地址|氏名|名前|住所|이름|주소)");

  private TextDetection() {}

  /** Returns whether the name of a column says that it has texts, as review_text does. */
  public static boolean isTextName(String name) {
    return TEXT_NAME.matcher(UninformativeColumns.lastWord(name)).matches();
  }

  /** Returns whether the name of a column says that it has names, addresses or links. */
  static boolean isOtherName(String name) {
    return OTHER_NAME.matcher(UninformativeColumns.lastWord(name)).matches();
  }

  /**
   * Returns whether a column is text, whatever the other columns are.
   *
   * @param category whether its values repeat enough to be treated as a category
   */
  static boolean isText(TableColumn column, boolean category) {
    boolean named = isTextName(column.name());
    boolean varied = !category || different(column) > (named ? FEW_VALUES : MANY_VALUES);
    return varied
        && hasWords(column)
        && (column.profile().wording().hasSentences()
            || (named && column.profile().wording().hasPhrases()));
  }

  /** Returns whether a column is text if the table has no other input. */
  static boolean isTextAlone(TableColumn column, boolean category) {
    TextProfile wording = column.profile().wording();
    return hasWords(column)
        && (category
            ? different(column) > FEW_VALUES && wording.hasSentences()
            : wording.hasSentences() || wording.hasPhrases() || isTextName(column.name()));
  }

  private static boolean hasWords(TableColumn column) {
    return column.syntax() == null
        && different(column) > 1
        && column.profile().values() > 1
        && !isOtherName(column.name());
  }

  private static int different(TableColumn column) {
    ColumnProfile profile = column.profile();
    return profile.hasManyTexts() ? Integer.MAX_VALUE : profile.texts().size();
  }

  static void checkCount(List<TableColumn> columns) {
    List<String> texts = columns.stream().filter(TableColumn::text).map(TableColumn::name).toList();
    if (texts.size() > TextColumn.MAX_COLUMNS) {
      throw DatasetErrors.invalidOption(
          "columnUses",
          ("The table has %d columns of texts, but at most %d can be learned from: leave out some of"
                  + " %s (--column NAME=left-out).")
              .formatted(
                  texts.size(),
                  TextColumn.MAX_COLUMNS,
                  Words.some(texts, 2 * TextColumn.MAX_COLUMNS)));
    }
  }
}
