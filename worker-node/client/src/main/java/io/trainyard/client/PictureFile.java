package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.system.converter.HeifFile;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A picture to classify. The array is not copied.
 *
 * @param bytes content of a PNG, JPEG, HEIC, AVIF, WebP, GIF, BMP or TIFF file
 * @param invert whether to swap light and dark
 * @param fit how to fit the picture to the model's item size
 */
@SuppressWarnings("ArrayRecordComponent")
public record PictureFile(byte[] bytes, Invert invert, Fit fit) {
  /** The first characters of the formats that the master reads. */
  private static final Map<String, String> MEDIA_TYPES =
      Map.of(
          "\u0089PNG", "image/png",
          "\u00FF\u00D8", "image/jpeg",
          "RIFF", "image/webp",
          "GIF8", "image/gif",
          "BM", "image/bmp",
          "II*", "image/tiff",
          "MM\0*", "image/tiff");

  public PictureFile {
    if (typeOf(bytes).isEmpty()) {
      throw TrainyardException.of(
          ErrorCode.INVALID_ITEM,
          CodedReason.of(ReasonCode.INVALID_PICTURE, ImportNote.FAULT_NO_PICTURE.sentence()));
    }
  }

  private static Optional<String> typeOf(byte[] bytes) {
    if (HeifFile.matches(bytes)) {
      return Optional.of("image/heif"); // the container of HEIC and AVIF
    }
    String start =
        new String(bytes, 0, Math.min(Integer.BYTES, bytes.length), StandardCharsets.ISO_8859_1);
    return MEDIA_TYPES.entrySet().stream()
        .filter(format -> start.startsWith(format.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** A picture for which the master chooses how to convert it. */
  public static PictureFile of(byte[] bytes) {
    return new PictureFile(bytes, Invert.AUTO, Fit.AUTO);
  }

  /** Adds the picture and its options to a request. */
  Call sentWith(Call call) {
    return call.query("invert", invert.name().toLowerCase(Locale.ROOT))
        .query("fit", fit.name().toLowerCase(Locale.ROOT))
        .bytes(mediaType(), bytes);
  }

  String mediaType() {
    return typeOf(bytes).orElseThrow();
  }
}
