package io.trainyard.system.file;

/** Makes names of files from the names of runs and models. */
public final class FileNames {
  private static final int LONGEST = 60;

  private FileNames() {}

  /** Returns a name that all systems accept. Windows takes "con" and "nul.zip" for devices. */
  public static String of(String name) {
    String plain =
        name.replaceAll("[^\\p{L}\\p{M}\\p{N}._-]+", "-")
            .replaceFirst("^[-.]*(.{0," + LONGEST + "}).*", "$1")
            .replaceFirst("[-.]+$", "")
            .replaceFirst("(?i)^(con|prn|aux|nul|(com|lpt)[0-9¹²³])(?=\\.|$)", "$1_");
    return plain.isEmpty() ? "model" : plain;
  }
}
