package io.trainyard.desktop.context;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.cluster.LocalChange;
import io.trainyard.desktop.cluster.StartIntent;
import java.nio.file.Path;
import java.util.List;

/** Opens pages of the window. Call it on the JavaFX thread. */
public interface Navigation {
  void open(PageName page);

  void openRun(String runId);

  void openSearch(String searchId);

  /** Opens the comparison of 2 to 50 runs. */
  void compare(List<String> runIds);

  /** Opens the New training page with this dataset selected. */
  void trainOn(String dataset);

  /** Uploads files or folders and shows what they contain. Starts Trainyard if it is stopped. */
  void addData(List<Path> files);

  /** Starts Trainyard on this computer, or switches its mode, and shows the progress. */
  void startLocal(StartIntent intent);

  /** Stops Trainyard on this computer for a change, starts it again, and shows the progress. */
  void changeLocal(LocalChange change);

  /** Opens the New training page to clone this run with changed settings. */
  void cloneWithEdits(RunView run);
}
