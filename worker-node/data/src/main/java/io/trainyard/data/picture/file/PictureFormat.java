package io.trainyard.data.picture.file;

import com.twelvemonkeys.imageio.plugins.webp.WebPImageReaderSpi;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;

/**
 * The formats of pictures that are read. The first bytes of a file decide, whatever its name, so
 * that files from outside cannot reach other decoders.
 */
enum PictureFormat {
  PNG("\u0089PNG\r\n\u001A\n"),
  JPEG("\u00FF\u00D8\u00FF"),
  GIF("GIF8"),
  BMP("BM????\0\0\0\0"),
  TIFF("II*\0", "MM\0*"),
  WEBP("RIFF????WEBP");

  private final Pattern signature;

  PictureFormat(String... signatures) {
    this.signature = MagicBytes.of(signatures);
  }

  static Optional<PictureFormat> of(byte[] file) {
    return Stream.of(values())
        .filter(format -> MagicBytes.matches(format.signature, file))
        .findFirst();
  }

  /** Creates a decoder, which must be disposed of. */
  ImageReader reader() throws IOException {
    if (this == WEBP) {
      // Created here, because ImageIO finds plug-ins only with the right class loader.
      return new WebPImageReaderSpi().createReaderInstance(null);
    }
    Iterator<ImageReader> readers = ImageIO.getImageReadersByFormatName(name());
    if (!readers.hasNext()) {
      throw new IllegalStateException("this Java has no decoder for " + name());
    }
    return readers.next();
  }
}
