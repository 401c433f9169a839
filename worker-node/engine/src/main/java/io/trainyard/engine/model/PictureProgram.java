package io.trainyard.engine.model;

import io.trainyard.data.item.ItemShape;

/**
 * Completes Java programs that classify pictures, for people who use a model without Trainyard.
 * They need nothing but the JDK to prepare a picture as an import with proportions kept does.
 */
public final class PictureProgram {
  private PictureProgram() {}

  /**
   * Fills in a program.
   *
   * @param program with {rows}, {columns}, {channels}, and {methods} for {@code int[] prepare(File
   *     file)} and what it calls
   */
  public static String complete(String program, ItemShape shape) {
    return program
        .replace("{rows}", Integer.toString(shape.length(0)))
        .replace("{columns}", Integer.toString(shape.length(1)))
        .replace("{channels}", Integer.toString(shape.pictureChannels()))
        .replace("{methods}", ReadmeText.code("prepare-pictures.java.txt"));
  }
}
