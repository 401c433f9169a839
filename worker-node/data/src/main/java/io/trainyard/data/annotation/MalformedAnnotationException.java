package io.trainyard.data.annotation;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A file breaks the rules of its format. */
final class MalformedAnnotationException extends IOException {
  private static final long serialVersionUID = 1;

  MalformedAnnotationException(String detail, @Nullable Throwable cause) {
    super(detail, cause);
  }
}
