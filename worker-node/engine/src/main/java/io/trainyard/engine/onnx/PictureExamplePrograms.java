package io.trainyard.engine.onnx;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.data.item.ItemShape;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Writes the example programs for models of pictures. */
final class PictureExamplePrograms {
  /** MNIST's digits fill 20 of 28 pixels. */
  private static final float INK_BOX_SHARE = 20f / 28;

  private static final String PYTHON =
      """
      import sys
      import numpy as np
      import onnxruntime
      from PIL import Image, ImageOps

      READ
      inputs = {"pictures": np.asarray(GREY)[None]}
      """;

  /** Transparent pixels become white, as in RgbPixels. */
  private static final String PYTHON_ON_WHITE =
      """
      if picture.mode.startswith("I"):  # 16 bits
          picture = Image.fromarray(np.minimum(255, np.asarray(picture) / WHITE * 255 + 0.5).astype(np.uint8))
      if "A" in picture.getbands() or "transparency" in picture.info:
          picture = picture.convert("RGBA")
          picture = Image.alpha_composite(Image.new("RGBA", picture.size, "white"), picture)
      picture = picture.convert("RGB")
      """;

  private static final String PYTHON_STRETCHED =
      """
      picture = Image.open(sys.argv[1])
      """
          + PYTHON_ON_WHITE
          + """
      shrink = picture.width > COLUMNS or picture.height > ROWS
      picture = picture.resize((COLUMNS, ROWS), Image.HAMMING if shrink else Image.BILINEAR)""";

  private static final String PYTHON_PADDED =
      """
      picture = ImageOps.exif_transpose(Image.open(sys.argv[1]))
      """
          + PYTHON_ON_WHITE
          + """
      scale = min(COLUMNS / picture.width, ROWS / picture.height)
      width, height = max(1, int(picture.width * scale + 0.5)), max(1, int(picture.height * scale + 0.5))

      def shares(old, new):  # of the old pixels in each new one
          step = old / new
          start, at = np.arange(new)[:, None] * step, np.arange(old)
          if step <= 1:
              return np.maximum(0, 1 - abs(np.clip(start + step / 2 - 0.5, 0, old - 1) - at))
          return (np.clip(start + step - at, 0, 1) - np.clip(start - at, 0, 1)) / step

      down, across = shares(picture.height, height), shares(picture.width, width).T
      pixels = np.dstack([down @ np.asarray(band) @ across + 0.5 for band in picture.split()]).astype(np.uint8)
      border = np.sort(np.concatenate([pixels[0], pixels[-1], pixels[:, 0], pixels[:, -1]]), axis=0)
      picture = Image.new("RGB", (COLUMNS, ROWS), tuple(border[len(border) // 2].tolist()))
      picture.paste(Image.fromarray(pixels), ((COLUMNS - width) // 2, (ROWS - height) // 2))""";

  /** The same steps as in DrawingNormalizer. */
  private static final String PYTHON_DRAWN =
      """
      picture = ImageOps.exif_transpose(Image.open(sys.argv[1]))
      if "A" in picture.getbands() or "transparency" in picture.info:  # light strokes get a dark background
          picture = picture.convert("RGBA")
          pixels = np.asarray(picture).astype(int)
          light = (pixels[..., 1] * pixels[..., 3]).sum() > 127 * pixels[..., 3].sum()
          background = Image.new("RGBA", picture.size, "black" if light else "white")
          picture = Image.alpha_composite(background, picture)
      picture = picture.convert("L")
      pixels = np.asarray(picture)
      paper = np.median(np.concatenate([pixels[0], pixels[-1], pixels[:, 0], pixels[:, -1]]))
      if paper > 127:  # light strokes on a dark background
          picture, paper = ImageOps.invert(picture), 255 - paper
      if picture.size != (COLUMNS, ROWS):  # full contrast, cut out, and centred by its mass
          range = max(1, picture.getextrema()[1] - paper)
          picture = picture.point(lambda value: int(max(0, value - paper) * 255 / range))
          picture = picture.crop(picture.point(lambda value: value >= 64 and 255).getbbox())
          picture = ImageOps.contain(picture, (INK, INK), Image.HAMMING)
          ink = np.asarray(picture) / np.asarray(picture).sum()
          x = COLUMNS / 2 - ink.sum(axis=0) @ (np.arange(picture.width) + 0.5)
          y = ROWS / 2 - ink.sum(axis=1) @ (np.arange(picture.height) + 0.5)
          digit, picture = picture, Image.new("L", (COLUMNS, ROWS))
          picture.paste(digit, (round(x), round(y)))""";

  private static final String JAVA_SCRIPT =
      """
      import * as ort from "onnxruntime-node";
      import sharp from "sharp";

      if ((await sharp(process.argv[2]).metadata()).space === "cmyk") {
        throw new Error("The picture has the colours of a printer. Save it as RGB first.");
      }
      READ
      const inputs = { pictures: new ort.Tensor("uint8", PIXELS, [1, SHAPE]) };
      """;

  private static final String JAVA_SCRIPT_STRETCHED =
      """
      const pixels = await sharp(process.argv[2]).flatten({ background: "white" })
          .resize(COLUMNS, ROWS, { fit: "fill", kernel: "linear" }).raw().toBuffer();""";

  private static final String JAVA_SCRIPT_PADDED =
      """
      const old = await sharp(process.argv[2], { ignoreIcc: true }).rotate().flatten({ background: "white" })
          .raw().toBuffer({ resolveWithObject: true });
      const scale = Math.min(COLUMNS / old.info.width, ROWS / old.info.height);
      const [width, height] = [old.info.width, old.info.height].map((side) => Math.max(1, Math.round(side * scale)));
      const shares = (from, to) => Array.from({ length: to }, (_, index) => { // of the old pixels in each new one
        const step = from / to, size = Math.max(1, step);
        const start = Math.max(0, Math.min(from - size, (index + 0.5) * step - size / 2)), parts = [];
        for (let at = Math.floor(start); at < Math.min(from, start + size); at++) {
          parts.push([at, (Math.min(start + size, at + 1) - Math.max(start, at)) / size]);
        }
        return parts;
      });
      const [across, down] = [shares(old.info.width, width), shares(old.info.height, height)];
      const data = Uint8Array.from({ length: 3 * width * height }, (_, i) => {
        let sum = 0.5;
        for (const [y, high] of down[Math.floor(i / 3 / width)]) {
          for (const [x, wide] of across[Math.floor(i / 3) % width]) sum += high * wide * old.data[3 * (y * old.info.width + x) + i % 3];
        }
        return sum;
      });
      const border = []; // the rest gets the median colour of these pixels
      for (let x = 0; x < width; x++) border.push(x, (height - 1) * width + x);
      for (let y = 0; y < height; y++) border.push(y * width, (y + 1) * width - 1);
      const colour = [0, 1, 2].map((channel) =>
          border.map((pixel) => data[3 * pixel + channel]).sort((a, b) => a - b)[border.length / 2]);
      const pixels = Uint8Array.from({ length: 3 * ROWS * COLUMNS }, (_, i) => colour[i % 3]);
      const first = Math.floor((ROWS - height) / 2) * COLUMNS + Math.floor((COLUMNS - width) / 2);
      for (let y = 0; y < height; y++) {
        pixels.set(data.subarray(3 * y * width, 3 * (y + 1) * width), 3 * (first + y * COLUMNS));
      }""";

  private static final String JAVA_SCRIPT_DRAWN =
      """
      const rgba = await sharp(process.argv[2]).toColourspace("srgb").ensureAlpha().raw().toBuffer();
      let light = 0; // light strokes on a transparent background get a dark one
      for (let i = 0; i < rgba.length; i += 4) {
        light += (rgba[i + 1] - 127) * rgba[i + 3];
      }
      const drawing = await sharp(process.argv[2]).rotate()
          .flatten({ background: light > 0 ? "black" : "white" }).png().toBuffer();
      const [corner] = await sharp(drawing).extract({ left: 0, top: 0, width: 1, height: 1 }).raw().toBuffer();
      let cut = sharp(drawing).negate(corner > 127);
      const { width: columns, height: rows } = await cut.metadata();
      if (columns !== COLUMNS || rows !== ROWS) { // full contrast, and cut out
        cut = sharp(await cut.normalise().png().toBuffer())
            .trim({ threshold: 64 }).resize(INK, INK, { fit: "inside", kernel: "linear" });
      }
      const { data, info: { width, height } } = await cut.toColourspace("b-w").raw().toBuffer({ resolveWithObject: true });
      let [ink, x, y] = [0, 0, 0]; // the centre of mass goes to the middle
      data.forEach((value, i) => {
        ink += value;
        x += value * (i % width + 0.5);
        y += value * (Math.floor(i / width) + 0.5);
      });
      const place = (length, size, centre) => Math.max(0, Math.min(length - size, Math.round(length / 2 - centre)));
      const first = place(ROWS, height, y / ink) * COLUMNS + place(COLUMNS, width, x / ink);
      const grey = new Uint8Array(ROWS * COLUMNS);
      data.forEach((value, i) => (grey[first + Math.floor(i / width) * COLUMNS + i % width] = value));""";

  private static final String JAVA_SCRIPT_GREY =
      """

      const grey = Uint8Array.from({ length: pixels.length / 3 }, (_, i) =>
          0.299 * pixels[3 * i] + 0.587 * pixels[3 * i + 1] + 0.114 * pixels[3 * i + 2] + 0.5);""";

  private PictureExamplePrograms() {}

  static ExamplePrograms of(ItemShape shape, PicturePreparation preparation) {
    Fit fit = preparation.fit();
    Map<String, String> values = values(shape);
    values.put("WHITE", String.valueOf(Objects.requireNonNullElse(preparation.white(), 0xFFFF)));
    boolean grey = shape.pictureChannels() == 1;
    return new ExamplePrograms(
        ExamplePrograms.fill(PYTHON.replace("READ", python(fit)), values),
        ExamplePrograms.fill(
            JAVA_SCRIPT.replace(
                "READ", javaScript(fit) + (grey && fit != Fit.DRAWING ? JAVA_SCRIPT_GREY : "")),
            values),
        PictureJavaProgram.of(shape, preparation),
        PictureJavaProgram.end(shape, preparation));
  }

  private static String python(Fit fit) {
    return switch (fit) {
      case STRETCH -> PYTHON_STRETCHED;
      case PAD -> PYTHON_PADDED;
      case DRAWING -> PYTHON_DRAWN;
    };
  }

  private static String javaScript(Fit fit) {
    return switch (fit) {
      case STRETCH -> JAVA_SCRIPT_STRETCHED;
      case PAD -> JAVA_SCRIPT_PADDED;
      case DRAWING -> JAVA_SCRIPT_DRAWN;
    };
  }

  private static Map<String, String> values(ItemShape shape) {
    int rows = shape.length(0);
    int columns = shape.length(1);
    boolean grey = shape.pictureChannels() == 1;
    int box = Math.max(1, Math.round(Math.min(rows, columns) * INK_BOX_SHARE));
    Map<String, String> values = new LinkedHashMap<>();
    values.put("ROWS", String.valueOf(rows));
    values.put("COLUMNS", String.valueOf(columns));
    values.put(
        "SHAPE",
        shape.dimensions().stream().map(String::valueOf).collect(Collectors.joining(", ")));
    values.put("GREY", grey ? "picture.convert(\"L\")" : "picture");
    values.put("PIXELS", grey ? "grey" : "pixels");
    values.put("INK", String.valueOf(box));
    return values;
  }
}
