package io.trainyard.engine.model;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.data.item.ItemShape;
import org.jspecify.annotations.Nullable;

/**
 * Completes Java programs that classify pictures, for people who use a model without Trainyard.
 * They need nothing but the JDK to prepare a picture as an import with proportions kept does.
 */
public final class PictureProgram {
  private static final String READ = "reader.read(0, param)";

  private static final String BRIGHTENED =
      """

        /** The training pictures used only some of their 16 bits. */
        static BufferedImage brightened(BufferedImage picture) {
          var raster = picture.getRaster();
          for (int band = 0; band < picture.getColorModel().getNumColorComponents(); band++) {
            for (int i = 0; raster.getSampleModel().getSampleSize(0) == 16 && i < picture.getWidth() * picture.getHeight(); i++) {
              int x = i %% picture.getWidth(), y = i / picture.getWidth();
              raster.setSample(x, y, band, (int) Math.min(65535, raster.getSample(x, y, band) * 65535L / %s));
            }
          }
          return picture;
        }
      """;

  private PictureProgram() {}

  /**
   * Fills in a program.
   *
   * @param program with {rows}, {columns}, {channels}, and {methods} for {@code int[] prepare(File
   *     file)} and what it calls
   */
  public static String complete(String program, ItemShape shape, PicturePreparation preparation) {
    return program
        .replace("{rows}", Integer.toString(shape.length(0)))
        .replace("{columns}", Integer.toString(shape.length(1)))
        .replace("{channels}", Integer.toString(shape.pictureChannels()))
        .replace("{methods}", methods(preparation.white()));
  }

  private static String methods(@Nullable Integer white) {
    String methods = ReadmeText.code("prepare-pictures.java.txt");
    return white == null
        ? methods
        : methods.replace(READ, "brightened(" + READ + ")") + BRIGHTENED.formatted(white);
  }
}
