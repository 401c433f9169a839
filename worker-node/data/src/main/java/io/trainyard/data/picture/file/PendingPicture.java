package io.trainyard.data.picture.file;

import java.io.IOException;

/** A picture of an upload that was not read yet. Different threads may read different ones. */
public interface PendingPicture {
  /** The size of the file, as the upload declares it. */
  long bytes();

  /** Returns the file; throws an exception if it is damaged or too large. */
  byte[] unpack() throws IOException, UnreadablePictureException;

  /** Rejects the upload if all its pictures together have far too many pixels. */
  PictureDecoder.HeaderCheck limit();
}
