package io.trainyard.desktop.preferences;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.TaskRunner;
import io.trainyard.localcluster.home.PrivateFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The current settings. Each change is written to desktop.json in the background. Use it on the
 * JavaFX thread.
 */
public final class DesktopSettingsStore {
  private static final Logger LOG = LoggerFactory.getLogger(DesktopSettingsStore.class);

  private final Path file;
  private final TaskRunner tasks;
  private final ReadOnlyObjectWrapper<DesktopSettings> settings;
  private final boolean writable;
  private volatile DesktopSettings current;
  private boolean writing;
  private boolean closed;

  private DesktopSettingsStore(
      Path file, TaskRunner tasks, DesktopSettings first, boolean writable) {
    this.file = file;
    this.tasks = tasks;
    this.settings = new ReadOnlyObjectWrapper<>(first);
    this.current = first;
    this.writable = writable;
  }

  /** Lets Jackson prepare its reader, so that {@link #open} is quick. Any thread may call it. */
  public static void prepare() {
    try {
      read(Json.tree(Json.bytes(DesktopSettings.DEFAULTS)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether the file selects another cluster than that of this computer. For any thread. */
  public static boolean selectsSavedCluster(Path file) {
    try {
      return Files.exists(file) && Json.tree(Files.readAllBytes(file)).hasNonNull("cluster");
    } catch (IOException e) {
      // As in open, which reports it.
      return false;
    }
  }

  /** Reads the file. If it is missing, damaged or from a newer version, the defaults apply. */
  public static DesktopSettingsStore open(Path file, TaskRunner tasks) {
    if (!Files.exists(file)) {
      return new DesktopSettingsStore(file, tasks, DesktopSettings.DEFAULTS, true);
    }
    try {
      DesktopSettings read = read(Json.tree(Files.readAllBytes(file)));
      boolean ours = read.format() <= DesktopSettings.FORMAT;
      if (!ours) {
        LOG.atWarn()
            .addKeyValue("file", file)
            .log("The settings come from a newer version. They are ignored and not overwritten");
      }
      return new DesktopSettingsStore(file, tasks, ours ? read : DesktopSettings.DEFAULTS, ours);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).addKeyValue("file", file).log("The settings could not be read");
      return new DesktopSettingsStore(file, tasks, DesktopSettings.DEFAULTS, true);
    }
  }

  /** Leaves out the fields that cannot be read, so that one of them does not cost the others. */
  private static DesktopSettings read(JsonNode file) throws IOException {
    ObjectNode valid = JsonNodeFactory.instance.objectNode();
    for (Map.Entry<String, JsonNode> field : file.properties()) {
      valid.set(field.getKey(), field.getValue());
      try {
        Json.read(Json.bytes(valid), DesktopSettings.class);
      } catch (IOException e) {
        valid.remove(field.getKey());
        LOG.atWarn()
            .setCause(e)
            .addKeyValue("field", field.getKey())
            .log("A setting could not be read");
      }
    }
    return Json.read(Json.bytes(valid), DesktopSettings.class);
  }

  public ReadOnlyObjectProperty<DesktopSettings> settings() {
    return settings.getReadOnlyProperty();
  }

  /** The current settings. Safe for any thread. */
  public DesktopSettings get() {
    return current;
  }

  public void change(UnaryOperator<DesktopSettings> change) {
    DesktopSettings changed = change.apply(settings.get());
    if (!changed.equals(settings.get())) {
      current = changed;
      settings.set(changed);
      write();
    }
  }

  /** Reads what a page remembers under a name, or the fallback if nothing valid is stored. */
  public <T> T view(String name, Class<T> type, T fallback) {
    JsonNode view = settings.get().views().get(name);
    if (view == null) {
      return fallback;
    }
    try {
      return Json.read(Json.bytes(view), type);
    } catch (IOException e) {
      LOG.atWarn()
          .setCause(e)
          .addKeyValue("view", name)
          .log("The stored state of a page could not be read");
      return fallback;
    }
  }

  /** Stores what {@link #view} returns. */
  public void remember(String name, Object view) {
    try {
      JsonNode tree = Json.tree(Json.bytes(view));
      change(now -> now.withView(name, tree));
    } catch (IOException e) {
      throw new IllegalArgumentException("Not writable as JSON: " + name, e);
    }
  }

  /** Removes what {@link #remember} has stored. */
  public void forget(String name) {
    change(now -> now.withView(name, null));
  }

  public Path file() {
    return file;
  }

  /** Starts one write at a time; {@link #onSaved} writes again if settings changed meanwhile. */
  private void write() {
    if (writing || !writable) {
      return;
    }
    writing = true;
    tasks.start(
        BackgroundTask.unlisted("desktop.json", progress -> save())
            .onSuccess(this::onSaved)
            .onFailure(this::onSaveFailed));
  }

  /** Writes the settings a last time. Blocks while another write is running. */
  public synchronized void close() throws IOException {
    try {
      save();
    } finally {
      closed = true;
    }
  }

  /** Always writes the latest settings, so that older ones never replace newer ones. */
  private synchronized DesktopSettings save() throws IOException {
    DesktopSettings now = current;
    if (writable && !closed) {
      Files.createDirectories(file.toAbsolutePath().getParent());
      PrivateFile.writeJson(file, now);
    }
    return now;
  }

  private void onSaved(DesktopSettings saved) {
    writing = false;
    if (!saved.equals(settings.get())) {
      write();
    }
  }

  private void onSaveFailed(Exception failure) {
    writing = false;
    LOG.atWarn().setCause(failure).addKeyValue("file", file).log("The settings could not be saved");
  }
}
