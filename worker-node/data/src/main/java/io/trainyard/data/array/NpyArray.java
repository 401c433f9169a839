package io.trainyard.data.array;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.staging.DatasetErrors;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;

/**
 * An array in an open .npz file.
 *
 * @param name without its ending, and safe for display
 */
record NpyArray(String name, NpyHeader header, UntrustedZipFile zip, ZipEntry entry) {
  /** The buffer is large enough for the longest text. */
  private static final int BUFFER_BYTES = 1 << 16;

  List<Integer> shape() {
    return header.shape();
  }

  NpyType type() {
    return header.type();
  }

  /** The length of the first axis; 0 for a single value. */
  int length() {
    return shape().isEmpty() ? 0 : shape().get(0);
  }

  /** Returns a text such as "y_train (60000,)". */
  String withShape() {
    return name + " " + header.shapeText();
  }

  /** The fault continues a sentence that begins with "The array x in a.npz". */
  TrainyardException refusal(String fault) {
    return DatasetErrors.invalidFile(
        "The array " + name + " in " + zip.file().name() + " " + fault);
  }

  Values open() throws IOException {
    return new Values(zip.open(entry));
  }

  /** The values of an array in their stored order, of which few are in memory. Not thread-safe. */
  final class Values implements Closeable {
    private final NpyType type = type();
    private final ByteBuffer buffer =
        ByteBuffer.allocate(BUFFER_BYTES).order(type.order()).limit(0);
    private final InputStream in;
    private int headerBytes = header.bytes();

    private Values(InputStream in) {
      this.in = in;
    }

    double number() throws IOException {
      return type.number(filled());
    }

    String text() throws IOException {
      return type.text(filled());
    }

    private ByteBuffer filled() throws IOException {
      if (buffer.hasRemaining()) {
        return buffer;
      }
      try {
        in.skipNBytes(headerBytes);
        headerBytes = 0;
        int read = in.readNBytes(buffer.array(), 0, BUFFER_BYTES - BUFFER_BYTES % type.bytes());
        if (read == 0 || read % type.bytes() != 0) {
          throw new EOFException("the array is shorter than the archive says");
        }
        return buffer.clear().limit(read);
      } catch (ZipException | EOFException e) {
        throw DatasetErrors.damagedFile(zip.file().name(), e);
      }
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
