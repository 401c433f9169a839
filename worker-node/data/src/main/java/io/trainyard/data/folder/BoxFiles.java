package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.UntrustedZipFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Recognises the files of object detection beside pictures, by their content. */
public final class BoxFiles {
  /** The limit for each file ending. Files of pictures without objects have no boxes. */
  private static final int MAX_FILES = 200;

  /** The limit for all files together. COCO lists its pictures before the first box. */
  private static final long MAX_BYTES = 256L << 20;

  private static final int BLOCK = 1 << 16;
  private static final int OVERLAP = 256;

  /** A class, and at least four fractions of the picture's size. */
  private static final Pattern YOLO =
      Pattern.compile(
          "\\A\\W{0,3}\\d{1,4}(\\.0)?[ \\t]+0?\\.\\d+([ \\t]+[01]?\\.?\\d[\\de-]*+){3}(\\s|$)");

  /** COCO, Label Studio, LabelMe, Create ML, VIA, Supervisely and the files of scripts. */
  private static final Pattern JSON =
      Pattern.compile(
          "\"((bbox(es)?|boxes|segmentation|bounding_?[bB]ox(es)?|box2d)\"\\s*:\\s*[\\[{][\\s\\[{]*[-\\d\"]"
              + "|(rectanglelabels|polygonlabels|shape_type|shape_attributes|geometryType|x_?min)\""
              + "|coordinates\"\\s*:\\s*\\{\\s*\"x\")");

  /** By ending: Pascal VOC and CVAT, Edge Impulse, and YOLO, also with all boxes behind a name. */
  private static final Map<String, Pattern> MARKS =
      Map.of(
          "xml",
          Pattern.compile("<(ro)?bndbox>| xtl=\"|<polygon( label=|>)"),
          "labels",
          Pattern.compile("\"bounding-box-labels\""),
          "txt",
          Pattern.compile(YOLO.pattern() + "|\\.\\w{3,4} (\\d+,){4}\\d"),
          "json",
          JSON,
          "jsonl",
          JSON,
          "ndjson",
          JSON);

  private static final Pattern FORMAT_FOLDER =
      Pattern.compile("(?i)(jpeg|png)images|segmentation(class|object)");
  private static final Logger LOG = LoggerFactory.getLogger(BoxFiles.class);

  private final Map<String, Integer> seen = new HashMap<>();
  private long room = MAX_BYTES;
  private Optional<ArchivePath> found = Optional.empty();

  private BoxFiles() {}

  public static Optional<ArchivePath> firstIn(UntrustedZipFile zip) throws IOException {
    BoxFiles search = new BoxFiles();
    zip.forEach((path, entry) -> search.look(zip, path, entry));
    return search.found;
  }

  /** Recognises YOLO files, whose class numbers would seem to name pictures such as 1.jpg. */
  static boolean isYolo(ArchivePath path, String start) {
    return path.ending().equals("txt") && YOLO.matcher(start).lookingAt();
  }

  /** Returns whether these are folders of a detection dataset. Among many, "images" is a class. */
  static boolean areFormatFolders(Stream<String> folders) {
    List<String> names = folders.distinct().toList();
    return names.stream().anyMatch(FORMAT_FOLDER.asMatchPredicate())
        || (names.size() <= 2 && names.stream().anyMatch("images"::equalsIgnoreCase));
  }

  private void look(UntrustedZipFile zip, ArchivePath path, ZipEntry entry) throws IOException {
    Pattern mark = MARKS.get(path.ending());
    if (found.isEmpty()
        && mark != null
        && entry.getSize() != 0
        && seen.merge(path.ending(), 1, Integer::sum) <= MAX_FILES) {
      try (InputStream in = zip.open(entry)) {
        found = contains(in, mark, path.ending().contains("json")) ? Optional.of(path) : found;
      } catch (ZipException | EOFException e) {
        LOG.debug("{} is damaged, and left out like any other file: {}", path, e.getMessage());
      }
    }
  }

  private boolean contains(InputStream in, Pattern mark, boolean whole) throws IOException {
    String text = "";
    byte[] block;
    do {
      block = in.readNBytes(BLOCK);
      room -= block.length;
      text =
          text.substring(Math.max(0, text.length() - OVERLAP))
              + new String(block, StandardCharsets.ISO_8859_1);
      if (mark.matcher(text).find()) {
        return true;
      }
    } while (whole && block.length == BLOCK && room > 0);
    return false;
  }
}
