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
 * folder with the packages, the image's app folder, the version, the JDK of the package.
 */
public final class PublishMain {
  private static final String SUMS = "SHA256SUMS-";

  private PublishMain() {}

  public static void main(String[] args) throws Exception {
    Path packages = Path.of(args[0]);
    // The system is part of the file names, because all systems' packages are published together.
    String system =
        PackagedJdk.in(Path.of(args[3])).platform().system().name().toLowerCase(Locale.ROOT);
    Files.copy(
        Path.of(args[1], "bill-of-materials.cdx.json"),
        packages.resolve("trainyard-" + args[2] + "-" + system + ".cdx.json"),
        StandardCopyOption.REPLACE_EXISTING);
    Files.copy(
        Path.of(args[1], SourceOffer.FILE),
        packages.resolve("trainyard-" + args[2] + "-" + system + "-" + SourceOffer.FILE),
        StandardCopyOption.REPLACE_EXISTING);
    for (Path installer : files(packages)) {
      // jpackage uses its own version number, which differs from ours on macOS.
      if (installer.toString().endsWith(".dmg")) {
        Files.move(installer, packages.resolve("trainyard-" + args[2] + ".dmg"));
      }
    }
    StringBuilder sums = new StringBuilder();
    for (Path file : files(packages)) {
      sums.append(sha256(file)).append("  ").append(file.getFileName()).append('\n');
    }
    Files.writeString(packages.resolve(SUMS + system), sums);
  }

  private static List<Path> files(Path packages) throws IOException {
    return DirectoryTree.list(packages).stream()
        .filter(
            file -> Files.isRegularFile(file) && !file.getFileName().toString().startsWith(SUMS))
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
