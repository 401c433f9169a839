package io.trainyard.localcluster.launch;

import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.ClassDataSharing;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.Installation.Program;
import io.trainyard.localcluster.install.NativeLibrariesFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * How to start a process that checks the native libraries: it has the settings of a worker, loads
 * the library, prints the result and exits. If the library is not unpacked yet, this process
 * unpacks it.
 */
public record NativeCheckLaunchConfig(TrainyardHome home, Installation installation) {

  /** Returns the command that runs the node program with these arguments. */
  public List<String> command(Path scratch, List<String> arguments) {
    ClassDataSharing archives = new ClassDataSharing(installation, home.classArchives());
    return JavaCommandLine.of(scratch, scratch)
        .add(NodeJvmTuning.forThisMachine().workerFlags(natives(), new ThreadLimit(1)))
        .add(archives.flags(ClassDataSharing.JvmKind.EMBEDDED_WORKER, false))
        .run(
            installation.classPath(Program.NODE),
            NodeLaunchConfig.MAIN,
            arguments.toArray(String[]::new));
  }

  /** Environment variables in addition to those of this process. */
  public Map<String, String> environment() {
    return NodeJvmTuning.forThisMachine().environment();
  }

  public Path folder() {
    return installation.classPath(Program.NODE).folder();
  }

  /** The folder of the unpacked library, which may not exist yet. */
  public Path natives() {
    return new NativeLibrariesFolder(installation, home.nativeLibraries()).folder();
  }
}
