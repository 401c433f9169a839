package io.trainyard.desktop;

import io.trainyard.desktop.shell.DesktopApp;
import io.trainyard.desktop.shell.Screenshots;
import io.trainyard.desktop.shell.StartupRehearsal;
import io.trainyard.localcluster.doctor.WindowLibraries;
import io.trainyard.localcluster.windows.WideArguments;
import io.trainyard.system.converter.InstallCommand;
import java.nio.file.Path;
import java.util.logging.Logger;
import javafx.application.Application;

/**
 * Starts the control center. The class does not extend Application, because the JVM refuses to
 * start such a class when JavaFX is on the class path.
 */
public final class DesktopMain {
  /** A field, because the logging of Java forgets the filter of a logger that nobody holds. */
  private static final Logger JAVAFX_LOG = Logger.getLogger("javafx");

  private DesktopMain() {}

  public static void main(String[] args) {
    if (args.length == 2 && args[0].equals("--screenshots")) {
      Screenshots.request(Path.of(WideArguments.of(DesktopMain.class, args)[1]));
    }
    if (args.length == 1 && args[0].equals("--rehearse")) {
      StartupRehearsal.request();
    }
    DesktopApp.prepare();
    // JavaFX warns at each start that it is on the class path, which is intended.
    JAVAFX_LOG.setFilter(entry ->
        !String.valueOf(entry.getMessage()).startsWith("Unsupported JavaFX configuration"));
    try {
      Application.launch(DesktopApp.class);
      // Tells `trainyard desktop` that the window is closed, before the JVM writes its archive.
      System.out.close();
    } catch (UnsupportedOperationException | LinkageError e) {
      explain(e);
    }
  }

  private static void explain(Throwable failure) {
    String missing =
        WindowLibraries.missing(String.valueOf(failure.getMessage()))
            .orElseThrow(() -> new IllegalStateException("JavaFX did not start", failure));
    System.err.println(
        "The control center needs "
            + missing
            + ", which is missing. Install it with: "
            + InstallCommand.ofWindowLibraries());
    System.exit(1);
  }
}
