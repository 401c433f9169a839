package io.trainyard.node.worker.script;

import io.trainyard.system.script.queue.Bubblewrap;
import io.trainyard.system.script.queue.Bubblewrap.Access;
import io.trainyard.system.script.queue.Bubblewrap.Mount;
import io.trainyard.system.script.queue.ScriptPermission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Collects what one script may see of this computer. For the thread of that script. */
final class Sandbox {
  private final List<Mount> mounts = new ArrayList<>();
  private final Bubblewrap bubblewrap;
  private final List<Path> homes;

  /**
   * @param homes the folders of the owner and of Trainyard, which are never shown as a whole
   */
  Sandbox(Bubblewrap bubblewrap, List<Path> homes) {
    this.bubblewrap = bubblewrap;
    this.homes = homes;
  }

  void add(Mount mount) {
    mounts.add(mount);
  }

  /** Shows what the owner's Python or settings name, also behind a link. */
  void show(Path file) throws IOException {
    if (Files.exists(file) && !holdsHome(file.toRealPath())) {
      add(Access.READ.to(file.normalize()));
      add(Access.READ.to(file.toRealPath()));
    }
  }

  private boolean holdsHome(Path real) throws IOException {
    for (Path home : homes) {
      if (Files.exists(home) && home.toRealPath().startsWith(real)) {
        return true;
      }
    }
    return false;
  }

  /** A script that may write nearby could have replaced the folder with a link. */
  void show(ScriptPermission.Folder folder) throws IOException {
    Path real = folder.real();
    if (Files.exists(real) && !real.toRealPath().equals(real)) {
      throw new IOException(real + " has become a link since its owner has added it.");
    }
    Access access = folder.writable() ? Access.WRITE : Access.READ;
    add(access.to(real));
    add(new Mount(access, real, folder.path()));
  }

  ProcessBuilder around(ProcessBuilder process) {
    return bubblewrap.around(process, mounts);
  }
}
