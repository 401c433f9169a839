package io.trainyard.store.cassandra;

import io.trainyard.contract.codec.DataFormat;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The format version of the tables, stated in their comments; without a comment it is 1. */
final class TableFormat {
  static final int FORMAT = DataFormat.CURRENT;

  private static final String COMMENT_PREFIX = "trainyard format ";
  private static final Pattern COMMENT_PATTERN = Pattern.compile(COMMENT_PREFIX + "(\\d{1,9})");
  static final String COMMENT = COMMENT_PREFIX + FORMAT;

  private TableFormat() {}

  /** Throws UPGRADE_NEEDED if the table has a newer format. */
  static void check(String table, @Nullable Object comment) {
    Matcher matcher = COMMENT_PATTERN.matcher(String.valueOf(comment));
    if (matcher.matches() && Integer.parseInt(matcher.group(1)) > FORMAT) {
      throw new TrainyardException(
          ErrorCode.UPGRADE_NEEDED,
          "UPGRADE NEEDED: table %s in Cassandra has format %s, this node reads up to format %d."
              .formatted(table, matcher.group(1), FORMAT));
    }
  }
}
