package io.trainyard.desktop.shell;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.task.UiTimers;
import io.trainyard.desktop.theme.Theme;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.embed.swing.SwingFXUtils;
import javafx.scene.image.WritableImage;
import javafx.stage.Stage;
import javafx.util.Duration;
import javax.imageio.ImageIO;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves a picture of each page in both themes and two sizes, then exits: {@code trainyard desktop
 * --screenshots DIR}.
 */
public final class Screenshots {
  private static final Logger LOG = LoggerFactory.getLogger(Screenshots.class);
  private static final String PROPERTY = "trainyard.screenshots";
  private static final int MAX_COMPARED = 3;
  private static final Duration FIRST = Duration.seconds(6);
  private static final Duration SETTLE = Duration.seconds(2);

  private final MainWindow window;
  private final Stage stage;
  private final ApplicationSession session;
  private final Path folder;
  private final Queue<Shot> shots = new ArrayDeque<>();

  Screenshots(MainWindow window, Stage stage, ApplicationSession session, Path folder) {
    this.window = window;
    this.stage = stage;
    this.session = session;
    this.folder = folder;
  }

  /** A picture to take. Without a page it shows a run, if possible an active one. */
  private record Shot(Theme theme, int width, int height, Optional<PageName> page) {
    String file() {
      String name = page.map(PageName::name).orElse("RUN").toLowerCase(Locale.ROOT);
      return name + "-" + theme.name().toLowerCase(Locale.ROOT) + "-" + width + ".png";
    }
  }

  /** Requests screenshots. Call it before JavaFX starts. */
  public static void request(Path folder) {
    System.setProperty(PROPERTY, folder.toAbsolutePath().toString());
  }

  static Optional<Path> requestedFolder() {
    return Optional.ofNullable(System.getProperty(PROPERTY)).map(Path::of);
  }

  void start() {
    for (Theme theme : Theme.values()) {
      for (int[] size : List.of(new int[] {1280, 800}, new int[] {1920, 1080})) {
        for (PageName page : PageName.values()) {
          shots.add(new Shot(theme, size[0], size[1], Optional.of(page)));
        }
        shots.add(new Shot(theme, size[0], size[1], Optional.empty()));
      }
    }
    UiTimers.after(FIRST, this::next);
  }

  private void next() {
    Shot shot = shots.poll();
    if (shot == null) {
      Platform.exit();
      return;
    }
    session.activeTheme().theme().set(shot.theme());
    stage.setWidth(shot.width());
    stage.setHeight(shot.height());
    shot.page().ifPresentOrElse(this::open, this::openRun);
    UiTimers.after(SETTLE, () -> take(shot));
  }

  /** Compares some runs first, because an empty comparison shows little. */
  private void open(PageName page) {
    List<String> ended =
        runs()
            .filter(run -> run.state() == RunState.SUCCEEDED)
            .limit(MAX_COMPARED)
            .map(RunView::runId)
            .toList();
    if (page == PageName.COMPARE && ended.size() > 1) {
      window.layout().compare(ended);
    } else {
      window.layout().open(page);
    }
  }

  private void openRun() {
    runs()
        .filter(run -> run.startedAt() != null)
        .min(Comparator.comparing(run -> run.state() != RunState.RUNNING))
        .ifPresent(run -> window.layout().openRun(run.runId()));
  }

  private Stream<RunView> runs() {
    return session.connection().snapshot().get().runs().stream();
  }

  private void take(Shot shot) {
    WritableImage image = stage.getScene().snapshot(null);
    BufferedImage picture = SwingFXUtils.fromFXImage(image, null);
    try {
      Files.createDirectories(folder);
      ImageIO.write(picture, "png", folder.resolve(shot.file()).toFile());
    } catch (IOException e) {
      LOG.atError()
          .setCause(e)
          .addKeyValue("file", shot.file())
          .log("A screenshot could not be saved");
    }
    next();
  }
}
