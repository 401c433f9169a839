package io.trainyard.node.dataset.stored;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The errors of requests for a new version. Texts in their sentences are made safe to show. */
public final class VersionErrors {
  private static final int MAX_CHOICES = 1000;

  private VersionErrors() {}

  /** Returns the error for a request that is wrong in itself. */
  public static TrainyardException invalid(String field, String sentence, Object... values) {
    Object[] safe =
        Stream.of(values)
            .map(value -> value instanceof String text ? Words.printable(text) : value)
            .toArray();
    return TrainyardException.ofField(
        ErrorCode.INVALID_REQUEST, field, String.format(Locale.ROOT, sentence, safe));
  }

  /** Returns the error for changes that this dataset cannot take. */
  public static TrainyardException refused(String sentence) {
    return new TrainyardException(ErrorCode.INVALID_DATASET, sentence);
  }

  public static TrainyardException outdated(DatasetView changed, DatasetView newest) {
    return new TrainyardException(
        ErrorCode.VERSION_CONFLICT,
        "%s is no longer the newest version: %s was saved meanwhile. Nothing was changed. Apply your changes onto the newest version."
            .formatted(changed.versionName(), newest.versionName()));
  }

  /** The places are those of the base, such as training:17, or classes, such as class:glass. */
  public static TrainyardException changedTwice(List<String> places) {
    String detail =
        "The newest version has other changes to %s. Nothing was changed. Leave out yours, or make them to that version."
            .formatted(Words.some(places, 5));
    return new TrainyardException(
        Problem.of(ErrorCode.VERSION_CONFLICT, detail)
            .withChoices(places.stream().limit(MAX_CHOICES).toList()),
        null);
  }
}
