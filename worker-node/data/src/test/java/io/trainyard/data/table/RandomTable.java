package io.trainyard.data.table;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.zip.GZIPOutputStream;

/** A table of known numbers, words and gaps, written as one of many programs would. */
public final class RandomTable {
  private static final String[] COLOURS = {"red", "dark blue", "grün", "Grau, hell"};

  private final Random random;
  private final int rows;
  private final char delimiter;
  private final boolean decimalComma;

  /** For each row the length, the price, the colour or an empty text, and the class. */
  public final List<Object[]> values = new ArrayList<>();

  public RandomTable(long seed) {
    random = new Random(seed);
    rows = 30 + random.nextInt(60);
    delimiter = ",;\t|".charAt(random.nextInt(4));
    decimalComma = delimiter != ',' && random.nextBoolean();
    for (int i = 0; i < rows; i++) {
      Double length = random.nextInt(10) == 0 ? null : random.nextInt(100_000) / 100.0;
      String colour = random.nextInt(10) == 0 ? "" : COLOURS[random.nextInt(COLOURS.length)];
      double price = 1000 + random.nextInt(9_000_000) / 100.0;
      values.add(new Object[] {length, price, colour, "class " + random.nextInt(3)});
    }
  }

  public byte[] write() {
    StringBuilder text = new StringBuilder();
    String lineEnd = new String[] {"\n", "\r\n", "\r"}[random.nextInt(3)];
    if (random.nextInt(4) == 0) {
      text.append("Measurements of spring").append(lineEnd).append(lineEnd);
    }
    boolean thousands = random.nextBoolean();
    boolean quoteAll = random.nextBoolean();
    String padding = " ".repeat(random.nextInt(3));
    boolean trailing = random.nextInt(4) == 0;
    String gap = new String[] {"", "NA", "NULL", "?"}[random.nextInt(4)];
    List<String[]> cells = new ArrayList<>();
    cells.add(new String[] {"length", "Preis in €", "colour", "kind"});
    for (Object[] row : values) {
      cells.add(
          new String[] {
            row[0] == null ? gap : number((double) row[0], false),
            number((double) row[1], thousands),
            row[2].equals("") ? gap : (String) row[2],
            (String) row[3]
          });
    }
    for (String[] row : cells) {
      for (int i = 0; i < row.length; i++) {
        text.append(i == 0 ? "" : delimiter + padding).append(quoted(row[i], quoteAll));
      }
      text.append(trailing ? delimiter + "" : "").append(lineEnd);
    }
    return encode(text.toString());
  }

  private String number(double value, boolean thousands) {
    Locale locale = decimalComma ? Locale.GERMANY : Locale.US;
    return String.format(locale, thousands ? "%,.2f" : "%.2f", value);
  }

  private String quoted(String cell, boolean always) {
    boolean needed = cell.indexOf(delimiter) >= 0 || cell.indexOf('"') >= 0;
    return always || needed ? '"' + cell.replace("\"", "\"\"") + '"' : cell;
  }

  private byte[] encode(String text) {
    Charset[] charsets = {
      StandardCharsets.UTF_8,
      StandardCharsets.UTF_16LE,
      StandardCharsets.UTF_16BE,
      Charset.forName("windows-1252")
    };
    int charset = random.nextInt(charsets.length);
    boolean wide = charset == 1 || charset == 2;
    String mark = charset < 3 && (random.nextBoolean() || wide) ? "\uFEFF" : "";
    byte[] bytes = (mark + text).getBytes(charsets[charset]);
    return random.nextInt(4) == 0 ? compress(bytes) : bytes;
  }

  private static byte[] compress(byte[] bytes) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
      out.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return compressed.toByteArray();
  }
}
