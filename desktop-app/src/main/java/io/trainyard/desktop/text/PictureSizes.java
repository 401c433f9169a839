package io.trainyard.desktop.text;

/** The cluster writes a size as rows x columns, and people as width x height. */
public final class PictureSizes {
  private PictureSizes() {}

  /** Swaps the two numbers; any other text stays as it is. */
  public static String turned(String size, String between) {
    return size.replaceFirst("^\\s*(\\d+)\\s*[xX×]\\s*(\\d+)\\s*$", "$2" + between + "$1");
  }
}
