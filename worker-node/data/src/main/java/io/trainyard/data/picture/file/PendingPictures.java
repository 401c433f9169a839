package io.trainyard.data.picture.file;

import java.io.IOException;
import org.apache.commons.io.function.IOConsumer;

/** The picture files of an upload. A sample of them decides the items' size and brightness. */
public interface PendingPictures {
  int pictures() throws IOException;

  /** Visits some pictures from all parts of the upload. */
  void forSome(int count, IOConsumer<PendingPicture> visitor) throws IOException;
}
