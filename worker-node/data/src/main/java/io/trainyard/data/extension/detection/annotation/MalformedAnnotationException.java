package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.data.archive.ArchivePath;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A file breaks the rules of its format. The message ends a sentence about a line of it. */
final class MalformedAnnotationException extends IOException {
  private static final long serialVersionUID = 1;

  private final long line;

  /** Takes a line below 1 if it is unknown. */
  MalformedAnnotationException(long line, String why, @Nullable Throwable cause) {
    super(why, cause);
    this.line = line;
  }

  DatasetFault in(ArchivePath file) {
    return new DatasetFault(
        file.toString(), line < 1 ? null : line, null, String.valueOf(getMessage()));
  }
}
