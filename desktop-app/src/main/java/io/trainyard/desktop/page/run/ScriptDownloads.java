package io.trainyard.desktop.page.run;

import io.trainyard.client.TrainyardClient;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.localcluster.script.SavedFiles;
import io.trainyard.system.file.FileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Downloads the files of a script, which may replace or delete them meanwhile. Blocking. */
record ScriptDownloads(TrainyardClient client, String runId) {
  private static final int MAX_TRIES = 3;

  /**
   * @param skipped the names that this system refuses, or that the run no longer has
   */
  record Saved(Path folder, List<String> skipped) {}

  static byte[] firstBytes(PageContext context, String runId, ScriptFile file, int most)
      throws IOException {
    return context.client().scripts().firstBytes(runId, file.name(), most);
  }

  /** Saves into a new folder, so that another person's run replaces none of the user's files. */
  Saved saveAll(Path parent, String title, TaskProgressReporter progress) throws IOException {
    List<ScriptFile> files = files();
    Path folder = newFolder(parent, FileNames.of(title));
    List<Path> saved = new ArrayList<>();
    List<String> skipped = new ArrayList<>();
    double total = 1 + files.stream().mapToLong(ScriptFile::bytes).sum();
    long done = 0;
    for (ScriptFile file : files) {
      long before = done;
      TransferProgress moved = (bytes, _) -> progress.report((before + bytes) / total, file.name());
      Path target = SavedFiles.target(folder, file.name(), saved).orElse(null);
      if (target != null && save(file, target, moved)) {
        saved.add(target);
      } else {
        skipped.add(file.name());
      }
      done += file.bytes();
    }
    return new Saved(folder, skipped);
  }

  private static Path newFolder(Path parent, String name) throws IOException {
    Path folder = parent.resolve(name);
    for (int number = 2; Files.exists(folder, LinkOption.NOFOLLOW_LINKS); number++) {
      folder = parent.resolve(name + "-" + number);
    }
    return Files.createDirectory(folder);
  }

  /** Returns false if the run no longer has the file. */
  boolean save(ScriptFile listed, Path target, TransferProgress progress) throws IOException {
    Files.createDirectories(Objects.requireNonNull(target.toAbsolutePath().getParent()));
    ScriptFile file = listed;
    for (int tries = 1; file != null; tries++) {
      try {
        client.scripts().download(runId, file, target, progress);
        return true;
      } catch (TrainyardException e) {
        ScriptFile now =
            files().stream().filter(it -> it.name().equals(listed.name())).findAny().orElse(null);
        if (file.equals(now) || tries == MAX_TRIES) {
          throw e;
        }
        file = now;
      }
    }
    return false;
  }

  private List<ScriptFile> files() {
    return Objects.requireNonNull(client.runs().find(runId).script()).files();
  }
}
