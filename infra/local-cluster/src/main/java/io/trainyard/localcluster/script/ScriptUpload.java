package io.trainyard.localcluster.script;

import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.script.Secrets;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.script.NotSentException.Why;
import io.trainyard.localcluster.sharing.ComputerName;
import io.trainyard.system.file.PatientFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends what another computer needs to run a script. Its methods block, and throw {@link
 * NotSentException} for a folder that must not be sent.
 *
 * @param onlyFile the name of the one file to send; null for the whole folder
 */
public record ScriptUpload(
    Path folder,
    @Nullable String onlyFile,
    @Nullable Path data,
    int gpus,
    List<String> command,
    Map<String, String> variables) {
  private static final String DATA = "the data";

  /** Takes the zip files. {@code what} is "the folder" or "the data". */
  public interface Store {
    /** Returns the id of the archive with this hash, if the cluster has it. */
    Optional<String> find(String sha256);

    /** Returns the id of the archive. */
    String store(String what, String sha256, Path zip);

    default void read(String what, long done, long total) {}

    default void packed(String what, long done, long total) {}
  }

  public ScriptUpload {
    data = data == null ? null : folder.resolve(data).normalize();
  }

  /**
   * What would be sent.
   *
   * @param dataPath where in its folder the script finds the data
   */
  public record Contents(SentFolder script, @Nullable SentFolder data, @Nullable String dataPath) {}

  public Contents contents(Map<String, String> environment) throws IOException {
    Predicate<Path> skipped =
        path -> onlyFile == null ? path.equals(data) : !path.equals(folder.resolve(onlyFile));
    SentFolder script = new SentFolder(folder, SentFolder.Rules.ofScript(environment, skipped));
    if (data == null) {
      return new Contents(script, null, null);
    }
    String path = dataPath(folder, data, script);
    return new Contents(script, new SentFolder(data, SentFolder.Rules.ofData()), path);
  }

  /** Checks the command and both folders before it sends anything. */
  public ScriptSpec send(
      Map<String, String> environment, TrainyardHome home, Store store, Consumer<String> say)
      throws IOException {
    String computer = ComputerName.ofThisComputer(environment);
    String commit = Git.commit(folder).orElse(null);
    var spec = new ScriptSpec(command, computer, commit, null, ScriptSpec.projectOf(folder));
    Contents contents = contents(environment);
    // The changes of a repository would show files that were not chosen.
    if (onlyFile == null) {
      new UncommittedChanges(Secrets.hiding(command, variables), say)
          .in(folder)
          .ifPresent(contents.script()::addChanges);
    }
    String sentData = null;
    if (contents.data() != null) {
      // The master forgets an unused archive after an hour, so the slow one goes first.
      contents.data().sentences().forEach(say);
      sentData = uploadData(contents.data(), home, store);
      say.accept("The script gets the data as the folder \"" + contents.dataPath() + "\".");
    }
    contents.script().sentences().forEach(say);
    String sent = upload(contents.script(), "the folder", home, store).id();
    var job = new ScriptJob(sent, sentData, gpus, contents.dataPath(), null, variables, null);
    return spec.withJob(job);
  }

  /** Data keeps its place in the folder. From elsewhere, it gets there under its own name. */
  static String dataPath(Path folder, Path data, SentFolder script) {
    if (folder.startsWith(data)) {
      throw new NotSentException(
          Why.DATA_HAS_SCRIPT, data, "--data must not contain the script's folder.");
    }
    Path relative = data.startsWith(folder) ? folder.relativize(data) : data.getFileName();
    String path = String.valueOf(relative).replace(File.separatorChar, '/');
    if (script.has(path)) {
      throw new NotSentException(
          Why.DATA_NAME_TAKEN,
          path,
          "The data would take the place of " + path + " in this folder; rename one of them.");
    }
    ScriptFile.checkName(path);
    return path;
  }

  /**
   * Packing takes far longer than reading, so an empty file named FINGERPRINT.SHA256 remembers each
   * zip file of data.
   */
  private static String uploadData(SentFolder data, TrainyardHome home, Store store)
      throws IOException {
    Path memory = Files.createDirectories(home.packedData());
    String known = data.fingerprint((done, all) -> store.read(DATA, done, all)) + ".";
    try (DirectoryStream<Path> notes = Files.newDirectoryStream(memory, known + "*")) {
      for (Path note : notes) {
        Optional<String> id = store.find(note.toFile().getName().substring(known.length()));
        if (id.isPresent()) {
          return id.get();
        }
      }
    }
    Sent sent = upload(data, DATA, home, store);
    Files.write(memory.resolve(sent.zip().fingerprint() + "." + sent.zip().sha256()), new byte[0]);
    return sent.id();
  }

  private record Sent(String id, SentFolder.Packed zip) {}

  private static Sent upload(SentFolder files, String what, TrainyardHome home, Store store)
      throws IOException {
    Path zip = Files.createTempFile(home.folder(), "upload", ".zip");
    zip.toFile().deleteOnExit();
    try {
      SentFolder.Packed packed = files.pack(zip, (done, all) -> store.packed(what, done, all));
      return new Sent(store.store(what, packed.sha256(), zip), packed);
    } finally {
      PatientFiles.delete(zip);
    }
  }
}
