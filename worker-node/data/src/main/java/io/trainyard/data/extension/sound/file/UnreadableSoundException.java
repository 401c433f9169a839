package io.trainyard.data.extension.sound.file;

import io.trainyard.contract.dataset.ImportNote;

/** A file is no usable sound. The message ends a sentence that starts with the file's name. */
public final class UnreadableSoundException extends Exception {
  public UnreadableSoundException(ImportNote why, Object... values) {
    super(why.sentence(values));
  }
}
