package io.trainyard.data.extension.detection.annotation;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitName;
import io.trainyard.data.item.Split;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/**
 * Finds the picture that an annotation means, which often has a path of another computer. The name
 * without its ending decides; folders and the ending only choose among pictures of one name.
 */
final class PictureIndex {
  /** Label Studio puts this before the name of an uploaded file. */
  private static final Pattern HASH = Pattern.compile("^\\p{XDigit}{8}(-|__)");

  private static final Pattern ESCAPED = Pattern.compile("([^%]|%\\p{XDigit}{2})*+");

  /** Comparing more pictures of one name for each annotation would take too long. */
  private static final int MAX_NAMESAKES = 2000;

  private static final int MAX_PATH_LENGTH = 1000;

  private static final Set<String> ANNOTATIONS = Set.of("txt", "xml");

  private final Map<ArchivePath, List<ArchivePath>> byPath = new HashMap<>();
  private final Map<String, List<ArchivePath>> byName = new HashMap<>();
  private final Map<String, List<ArchivePath>> withoutHash = new HashMap<>();

  /**
   * @param foreign whether the annotation has another path than the picture
   */
  record Match(ArchivePath picture, ArchivePath written, int fit, boolean foreign) {}

  PictureIndex(Collection<ArchivePath> pictures) {
    for (ArchivePath picture : pictures) {
      byPath
          .computeIfAbsent(
              new ArchivePath(picture.folders(), key(picture)), path -> new ArrayList<>())
          .add(picture);
      byName.computeIfAbsent(key(picture), name -> new ArrayList<>()).add(picture);
      withoutHash.computeIfAbsent(plain(picture), name -> new ArrayList<>()).add(picture);
    }
  }

  /** Returns empty if there is no such picture, or if several fit equally well. */
  Optional<Match> find(String written, ArchivePath annotation) {
    if (written.length() > MAX_PATH_LENGTH) {
      return Optional.empty();
    }
    Optional<Match> match = best(parse(written), annotation);
    return match.isEmpty() && ESCAPED.matcher(written).matches()
        ? best(
            parse(URLDecoder.decode(written.replace("+", "%2B"), StandardCharsets.UTF_8)),
            annotation)
        : match;
  }

  private Optional<Match> best(ArchivePath written, ArchivePath annotation) {
    List<ArchivePath> named = atPath(written, annotation).orElse(byName.get(key(written)));
    List<ArchivePath> candidates =
        named != null
            ? named
            // Two different hashes are two different uploads.
            : withoutHash.getOrDefault(plain(written), List.of()).stream()
                .filter(picture -> !(hasHash(picture) && hasHash(written)))
                .toList();
    if (candidates.isEmpty() || candidates.size() > MAX_NAMESAKES) {
      return Optional.empty();
    }
    List<Match> ranked =
        candidates.stream()
            .map(picture ->
                new Match(
                    picture,
                    written,
                    fit(picture, written, annotation),
                    isForeign(written, picture)))
            .sorted(Comparator.comparingInt(Match::fit).reversed())
            .toList();
    return Optional.of(ranked.get(0))
        .filter(first -> ranked.size() == 1 || ranked.get(1).fit < first.fit);
  }

  /** A path may start in the annotation's folder or, if it has folders, in any above. */
  private Optional<List<ArchivePath>> atPath(ArchivePath written, ArchivePath annotation) {
    List<String> own = annotation.folders();
    return IntStream.rangeClosed(0, written.folders().isEmpty() ? 0 : own.size())
        .mapToObj(
            up -> Stream.concat(own.stream().limit(own.size() - up), written.folders().stream()))
        .flatMap(folders ->
            Stream.ofNullable(byPath.get(new ArchivePath(folders.toList(), key(written)))))
        .findFirst();
  }

  private static int fit(ArchivePath picture, ArchivePath written, ArchivePath annotation) {
    Optional<Split> split =
        SplitName.of(annotation.file()).filter(any -> !key(annotation).equals(key(picture)));
    boolean sameSplit =
        split.isPresent() && picture.folders().stream().map(SplitName::of).anyMatch(split::equals);
    long shared = picture.folders().stream().filter(annotation.folders()::contains).count();
    return 1000 * commonEnd(picture.folders(), written.folders())
        + 10 * (int) (shared + (sameSplit ? 1 : 0))
        + (picture.ending().equals(written.ending()) ? 2 : 0)
        + (picture.folders().equals(annotation.folders()) ? 1 : 0);
  }

  private static boolean isForeign(ArchivePath written, ArchivePath picture) {
    return !key(written).equals(key(picture))
        || commonEnd(picture.folders(), written.folders()) < written.folders().size();
  }

  private static int commonEnd(List<String> first, List<String> second) {
    int common = 0;
    while (common < Math.min(first.size(), second.size())
        && first.get(first.size() - 1 - common).equals(second.get(second.size() - 1 - common))) {
      common++;
    }
    return common;
  }

  /** Label Studio's addresses of local files have their path after "?d=". */
  private static ArchivePath parse(String written) {
    String path = Normalizer.normalize(written.strip(), Normalizer.Form.NFC).replace("?d=", "/");
    List<String> parts =
        Stream.of(
                StringUtils.split(
                    path.contains("://") ? StringUtils.substringBefore(path, '?') : path, "/\\"))
            .filter(part -> !part.equals("."))
            .toList();
    int last = parts.size() - 1;
    return last < 0
        ? new ArchivePath(parts, "")
        : new ArchivePath(parts.subList(0, last), parts.get(last));
  }

  /** The lists of Pascal VOC have no endings, although their names may have dots. */
  private static String key(ArchivePath path) {
    boolean ending = path.hasEnding() && (path.isPicture() || ANNOTATIONS.contains(path.ending()));
    return (ending ? StringUtils.substringBeforeLast(path.file(), ".") : path.file())
        .toLowerCase(Locale.ROOT);
  }

  private static String plain(ArchivePath path) {
    return HASH.matcher(key(path)).replaceFirst("");
  }

  private static boolean hasHash(ArchivePath path) {
    return HASH.matcher(path.file()).find();
  }
}
