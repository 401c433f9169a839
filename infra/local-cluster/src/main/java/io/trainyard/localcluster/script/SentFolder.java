package io.trainyard.localcluster.script;

import static io.trainyard.contract.internal.text.NumberFormats.ENGLISH;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.script.NotSentException.Why;
import io.trainyard.system.file.Digests;
import io.trainyard.system.script.queue.FileList;
import io.trainyard.system.script.queue.KeyFiles;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import java.util.zip.Adler32;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a folder that goes to the cluster. Only its content decides the hash of its zip file.
 */
public final class SentFolder {
  /** Where results are saved, below the script's folder. */
  public static final String RESULTS = "trainyard-results";

  private static final Set<String> UNMENTIONED =
      Set.of(".git", "__pycache__", ".DS_Store", RESULTS, ScriptJob.CHANGES_ENTRY);
  private static final LocalDateTime NO_TIME = LocalDateTime.parse("2000-01-01T00:00");

  private final Map<String, Path> entries = new TreeMap<>();
  private final Map<String, List<String>> leftOut = new TreeMap<>();
  private final Set<Path> ignored = new HashSet<>();
  private final Path root;
  private final Rules rules;
  private long bytes;
  private byte[] changes = new byte[0];

  /**
   * What is sent.
   *
   * @param advice what to do about a folder beyond the limits
   * @param git the environment in which to find git; null to send also what it ignores
   * @param skipped what is sent separately, or was not chosen
   */
  record Rules(
      long maxBytes, String advice, @Nullable Map<String, String> git, Predicate<Path> skipped) {
    static Rules ofScript(Map<String, String> environment, Predicate<Path> skipped) {
      return new Rules(
          ScriptLimits.MAX_FOLDER_BYTES,
          "Send data with --data, or name it in .gitignore.",
          environment,
          skipped);
    }

    /** Data is what git usually ignores. */
    static Rules ofData() {
      return new Rules(
          ScriptLimits.MAX_DATA_BYTES,
          "Let the script download larger data itself.",
          null,
          _ -> false);
    }
  }

  SentFolder(Path root, Rules rules) throws IOException {
    this.root = root;
    this.rules = rules;
    if (holdsKeys(root) || holdsKeys(root.toRealPath())) {
      throw new NotSentException(
          Why.KEYS, root, "Nothing was sent, because " + root + " is a place for keys.");
    }
    addContent(root, false);
  }

  private static boolean holdsKeys(Path root) {
    return isKey(root)
        || StreamSupport.stream(root.spliterator(), false)
            .map(Path::toString)
            .anyMatch(name -> name.startsWith(".") && KeyFiles.isKey(name));
  }

  private static boolean isKey(Path path) {
    return KeyFiles.isKey(path.toFile().getName())
        || Files.exists(new TrainyardHome(path).authHeaderFile());
  }

  /** One answer of git covers all below a folder, except other repositories. */
  private void addContent(Path folder, boolean covered) throws IOException {
    boolean ask =
        covered
            ? Files.exists(folder.resolve(".git"))
            : Files.exists(folder.resolve(".gitignore")) || Git.repository(folder).isPresent();
    if (ask && rules.git() != null) {
      ignored.addAll(Git.ignored(folder, rules.git()));
    }
    try (DirectoryStream<Path> content = Files.newDirectoryStream(folder)) {
      for (Path path : content) {
        if (!UNMENTIONED.contains(path.getFileName().toString()) && !rules.skipped().test(path)) {
          add(path, covered || ask);
        }
      }
    } catch (AccessDeniedException e) {
      throw unreadable(e);
    }
  }

  private void add(Path path, boolean covered) throws IOException {
    var file = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    String name =
        root.relativize(path).toString().replace(File.separatorChar, '/')
            + (file.isDirectory() ? "/" : "");
    Optional<String> why = whyLeftOut(path, file);
    if (why.isPresent()) {
      leftOut.computeIfAbsent(why.get(), first -> new ArrayList<>()).add(name);
      return;
    }
    entries.put(name, path);
    bytes += file.isDirectory() ? 0 : file.size();
    if (bytes > rules.maxBytes() || entries.size() > ScriptLimits.MAX_ARCHIVE_ENTRIES) {
      throw new NotSentException(
          rules.git() == null ? Why.DATA_TOO_LARGE : Why.TOO_LARGE,
          name,
          String.format(
              Locale.ROOT,
              "%s has more than %s or %,d files; the limit was reached at %s. %s",
              root,
              ENGLISH.bytes(rules.maxBytes()),
              ScriptLimits.MAX_ARCHIVE_ENTRIES,
              Words.printable(name),
              rules.advice()));
    } else if (file.isDirectory()) {
      addContent(path, covered);
    }
  }

  private Optional<String> whyLeftOut(Path path, BasicFileAttributes file) {
    if (file.isSymbolicLink()
        || (file.isOther() && !Files.isRegularFile(path) && !file.isDirectory())) {
      return Optional.of("links and devices");
    } else if (Files.exists(path.resolve("pyvenv.cfg"))
        || Files.exists(path.resolve("conda-meta"))) {
      return Optional.of("environments");
    } else if (isKey(path)) {
      return Optional.of("keys");
    }
    return ignored.contains(path) ? Optional.of("what git ignores") : Optional.empty();
  }

  /** They travel with the folder, so that a retry has them, too. */
  void addChanges(byte[] diff) {
    changes = diff;
  }

  public boolean has(String name) {
    return entries.containsKey(name) || entries.containsKey(name + "/");
  }

  public long files() {
    return entries.keySet().stream().filter(name -> !name.endsWith("/")).count();
  }

  public long bytes() {
    return bytes;
  }

  /** The names of what stays on this computer. */
  public List<String> leftOut() {
    return leftOut.values().stream().flatMap(List::stream).sorted().toList();
  }

  /** Says what is sent, and what is not. */
  List<String> sentences() {
    long files = files();
    List<String> all = new ArrayList<>();
    all.add(
        "%s has %s to send (%s)."
            .formatted(
                root,
                ENGLISH.integer(files) + (files == 1 ? " file" : " files"),
                ENGLISH.bytes(bytes)));
    if (ignored.contains(root)) {
      all.add("Git ignores this whole folder. It is sent, without what other patterns name.");
    }
    leftOut.forEach((why, names) -> all.add("Left out, as " + why + ": " + FileList.of(names)));
    return all;
  }

  /** The SHA-256 of a zip file, and the {@link #fingerprint} of what was read for it. */
  record Packed(String sha256, String fingerprint) {}

  Packed pack(Path zip, BiConsumer<Long, Long> progress) throws IOException {
    MessageDigest hash = Digests.sha256();
    String fingerprint;
    try (var out =
        new ZipOutputStream(
            new BufferedOutputStream(new DigestOutputStream(Files.newOutputStream(zip), hash)))) {
      out.setLevel(Deflater.BEST_SPEED);
      fingerprint = read(out, progress);
    }
    return new Packed(HexFormat.of().formatHex(hash.digest()), fingerprint);
  }

  /** Hashes the names and the contents, which is many times as fast as packing them. */
  String fingerprint(BiConsumer<Long, Long> progress) throws IOException {
    return read(null, progress);
  }

  private String read(@Nullable ZipOutputStream zip, BiConsumer<Long, Long> progress)
      throws IOException {
    MessageDigest all = Digests.sha256();
    // Unlike SHA-256, these are fast in a JVM that has just started. CRC-32 would miss changes
    // of PNG and zip files, in which each part is followed by its own CRC-32.
    var first =
        new CheckedOutputStream(zip == null ? OutputStream.nullOutputStream() : zip, new Adler32());
    var out = new CheckedOutputStream(first, new CRC32C());
    long done = 0;
    try {
      for (Map.Entry<String, Path> file : entries.entrySet()) {
        begin(zip, file.getKey());
        done += file.getKey().endsWith("/") ? 0 : Files.copy(file.getValue(), out);
        String state =
            done + " " + first.getChecksum().getValue() + " " + out.getChecksum().getValue();
        all.update((file.getKey() + "\0" + state + "\0").getBytes(StandardCharsets.UTF_8));
        progress.accept(done, bytes);
      }
    } catch (AccessDeniedException e) {
      throw unreadable(e);
    }
    if (changes.length > 0) {
      begin(zip, ScriptJob.CHANGES_ENTRY);
      out.write(changes);
    }
    return HexFormat.of().formatHex(all.digest(changes));
  }

  private static void begin(@Nullable ZipOutputStream zip, String name) throws IOException {
    if (zip != null) {
      ZipEntry entry = new ZipEntry(name);
      entry.setTimeLocal(NO_TIME);
      zip.putNextEntry(entry);
    }
  }

  private static NotSentException unreadable(AccessDeniedException e) {
    return new NotSentException(
        Why.UNREADABLE,
        e.getFile(),
        "Nothing was queued, because " + e.getFile() + " cannot be read.");
  }
}
