package io.trainyard.data.picture.file;

import org.jspecify.annotations.Nullable;

/** A dataset's file is not a supported picture; the message ends a sentence, like "is empty". */
public final class UnreadablePictureException extends Exception {
  private static final long serialVersionUID = 1L;

  public UnreadablePictureException(String why) {
    super(why);
  }

  public UnreadablePictureException(String why, @Nullable Throwable cause) {
    super(why, cause);
  }
}
