package io.trainyard.data.picture;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.data.picture.file.DecodedPicture;
import io.trainyard.data.picture.file.PendingPicture;
import io.trainyard.data.picture.file.PendingPictures;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.picture.file.PictureMemory;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.system.converter.HeifFile;
import java.io.IOException;
import java.util.OptionalInt;

/** Finds out how many of their 16 bits the pictures of a dataset use. */
final class BitDepthChoice {
  /** Only a few pictures are sampled, because they are decoded twice. */
  private static final int SAMPLES = 5;

  private static final int MIN_BITS = 8;
  private static final int ALL_BITS = 16;

  private BitDepthChoice() {}

  /** Returns empty if the pictures do not have 16 bits, or use all of them. */
  static OptionalInt usedBits(PendingPictures archive) throws IOException {
    int sampled = brightest(archive, SAMPLES);
    if (sampled == 0 || bits(sampled) == ALL_BITS) {
      return OptionalInt.empty();
    }
    int bits = bits(brightest(archive, Integer.MAX_VALUE));
    return bits == ALL_BITS ? OptionalInt.empty() : OptionalInt.of(bits);
  }

  private static int bits(int brightest) {
    return Math.max(MIN_BITS, Integer.SIZE - Integer.numberOfLeadingZeros(brightest));
  }

  private static int brightest(PendingPictures archive, int pictures) throws IOException {
    return PictureBatches.sample(archive, pictures, BitDepthChoice::brightestOf).stream()
        .reduce(0, Math::max);
  }

  private static int brightestOf(PendingPicture picture)
      throws IOException, UnreadablePictureException {
    PicturePreparation plain = PicturePreparation.of(PictureStaging.FIT);
    // Converters spread the values of HEIC and AVIF files themselves.
    return PictureMemory.withFile(
        picture.bytes(),
        picture::unpack,
        file ->
            HeifFile.matches(file)
                ? 0
                : PictureDecoder.decode(file, plain, picture.limit(), DecodedPicture::brightest));
  }
}
