package io.trainyard.data.picture.file;

import io.trainyard.contract.dataset.ImportNote;
import org.jspecify.annotations.Nullable;

/** A dataset's file is not a supported picture; the message ends a sentence, like "is empty". */
public final class UnreadablePictureException extends Exception {
  private final boolean translatable;

  /** Creates the exception for a reason that clients do not translate. */
  public UnreadablePictureException(String why) {
    this(why, null);
  }

  public UnreadablePictureException(String why, @Nullable Throwable cause) {
    super(why, cause);
    translatable = false;
  }

  public UnreadablePictureException(ImportNote why, Object... values) {
    super(why.sentence(values));
    translatable = true;
  }

  UnreadablePictureException(Throwable undecodable) {
    super(ImportNote.FAULT_UNDECODABLE.sentence(), undecodable);
    translatable = true;
  }

  /** Returns whether the message is an {@link ImportNote}, which clients have in their language. */
  public boolean isTranslatable() {
    return translatable;
  }
}
