package io.trainyard.data.kind;

import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The files that are to become a dataset.
 *
 * @param folder where the items are staged until the dataset is closed
 */
public record Upload(
    SentAs sentAs,
    DatasetFile file,
    Optional<DatasetFile> test,
    UploadOptions options,
    Path folder,
    StagingLimits limits) {

  public Upload {
    TextEncoding named = TextEncoding.named(options.encoding());
    file = file.withEncoding(named);
    test = test.map(given -> given.withEncoding(named));
  }

  /** What the sender took the file for. */
  public enum SentAs {
    TABLE,
    ARCHIVE
  }

  /** Which items become test items if the files have no test set. */
  public HoldOut holdOut() {
    return HoldOut.of(options);
  }

  /** Opens empty files for its items, which the caller closes. */
  public ItemStaging openStaging() throws IOException {
    return ItemStaging.open(folder, limits, holdOut());
  }

  public Upload with(UploadOptions other) {
    return new Upload(sentAs, file, test, other, folder, limits);
  }
}
