package io.trainyard.installer;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/**
 * Adds the bill of materials, the source offer and the checksums to the packages. Arguments: the
 * folder with the packages, the image's app folder, the version.
 */
public final class PublishMain {
  /** Part of the file names, because the packages of several systems are published together. */
  private static final String SYSTEM =
      NativePlatform.ofThisMachine().system().name().toLowerCase(Locale.ROOT);

  private static final String SUMS = "SHA256SUMS-" + SYSTEM;

  private PublishMain() {}

  public static void main(String[] args) throws Exception {
    Path packages = Path.of(args[0]);
    Files.copy(
        Path.of(args[1], "bill-of-materials.cdx.json"),
        packages.resolve("trainyard-" + args[2] + "-" + SYSTEM + ".cdx.json"),
        StandardCopyOption.REPLACE_EXISTING);
    Files.copy(
        Path.of(args[1], SourceOffer.FILE),
        packages.resolve("trainyard-" + args[2] + "-" + SYSTEM + "-" + SourceOffer.FILE),
        StandardCopyOption.REPLACE_EXISTING);
    for (Path installer : files(packages)) {
      String name = installer.getFileName().toString();
      // jpackage uses its own version number, which differs from ours on macOS.
      if (name.endsWith(".dmg") || name.endsWith(".msi")) {
        String ending = name.substring(name.lastIndexOf('.'));
        Files.move(installer, packages.resolve("trainyard-" + args[2] + ending));
      }
    }
    StringBuilder sums = new StringBuilder();
    for (Path file : files(packages)) {
      sums.append(sha256(file)).append("  ").append(file.getFileName()).append('\n');
    }
    Files.writeString(packages.resolve(SUMS), sums);
  }

  private static List<Path> files(Path packages) throws IOException {
    return DirectoryTree.list(packages).stream()
        .filter(file -> Files.isRegularFile(file) && !file.endsWith(SUMS))
        .toList();
  }

  private static String sha256(Path file) throws IOException, NoSuchAlgorithmException {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    try (InputStream in = Files.newInputStream(file);
        OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
      in.transferTo(out);
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
