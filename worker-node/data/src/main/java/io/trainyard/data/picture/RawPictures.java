package io.trainyard.data.picture;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.kind.Item;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.picture.file.DecodedPicture;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;

/** Stages pictures that come as pixels, in the same way as picture files. Not thread-safe. */
public final class RawPictures {
  private final PictureStaging staging;
  private final int count;

  /** Takes the number of pictures, on which the size of the items depends. */
  public RawPictures(FileStaging files, UploadOptions options, int count) {
    this.staging = new PictureStaging(files, options);
    this.count = count;
  }

  public void add(SplitAndClass place, ItemOrigin origin, RgbPixels pixels) throws IOException {
    staging.prepareFor(new PictureSize(pixels.rows(), pixels.columns()), count);
    DecodedPicture picture = new DecodedPicture(pixels, pixels.columns(), pixels.rows(), 0);
    staging.add(place, origin, staging.fit(picture));
  }

  public ParsedDataset toDataset() throws IOException {
    return staging.toDataset();
  }

  /** The pixels as a picture for a prediction, which is then prepared like any other. */
  public static Item asItem(RgbPixels pixels) throws IOException {
    return Item.Picture.of(ItemPng.encode(pixels), PictureUse.Invert.AUTO, PictureUse.Fit.AUTO);
  }
}
