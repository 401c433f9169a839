package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.MnistFileName;
import io.trainyard.system.file.Digests;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.commons.io.IOUtils;

/**
 * The four files of MNIST. Each is identified by the published MD5 of its unpacked bytes, as the
 * gzip files differ between mirrors.
 */
enum MnistFile {
  TRAIN_IMAGES(MnistFileName.TRAIN_IMAGES, "6bbc9ace898e44ae57da46a324031adb", 47_040_016),
  TRAIN_LABELS(MnistFileName.TRAIN_LABELS, "a25bea736e30d166cdddb491f175f624", 60_008),
  TEST_IMAGES(MnistFileName.TEST_IMAGES, "2646ac647ad5339dbf082846283269ea", 7_840_016),
  TEST_LABELS(MnistFileName.TEST_LABELS, "27ae3e4e09519cfbb04c329615203637", 10_008);

  private static final int BUFFER = 1 << 16;

  private final MnistFileName name;
  private final String md5;
  private final long bytes;

  MnistFile(MnistFileName name, String md5, long bytes) {
    this.name = name;
    this.md5 = md5;
    this.bytes = bytes;
  }

  String packedName() {
    return name.packed();
  }

  /** Finds the file in a folder, packed or not, under any of its usual names. */
  Optional<Path> findIn(Path folder) {
    return name.in(folder);
  }

  /** Returns whether the file holds exactly the published bytes. Stops reading at their length. */
  boolean matches(Path file) throws IOException {
    MessageDigest digest = Digests.of("MD5");
    try (InputStream in = unpacked(file)) {
      OutputStream hashing = new DigestOutputStream(OutputStream.nullOutputStream(), digest);
      IOUtils.copyLarge(in, hashing, 0, bytes + 1, new byte[BUFFER]);
      return HexFormat.of().formatHex(digest.digest()).equals(md5);
    }
  }

  private static InputStream unpacked(Path file) throws IOException {
    InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER);
    try {
      return file.toString().endsWith(".gz") ? new GZIPInputStream(in, BUFFER) : in;
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }
}
