package io.trainyard.desktop.shared.media;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.RunMedia;
import io.trainyard.contract.script.ScriptMedia;
import io.trainyard.contract.script.ScriptMediaList;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleScripts;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MediaViewModelTest {
  private static final String MEDIA = "/api/v1/runs/s/media";

  private final FakeWindow window = new FakeWindow();
  private final List<Long> steps = new CopyOnWriteArrayList<>(List.of(10L, 20L));
  private final TestMaster master =
      new TestMaster()
          .onEach(MEDIA, () -> new RunMedia(List.of(series(ScriptMedia.Kind.TEXT))))
          .onQuery(
              MEDIA + "/step",
              query -> new ScriptMediaList(List.of(new ScriptMedia.Text("a", 0, 0, query))));
  private MediaViewModel viewModel;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    WindowThread.start();
    viewModel =
        WindowThread.get(
            () -> new MediaViewModel(window.context(new FakeConnection(master.client()), folder)));
    viewModel.setSeen(true);
  }

  @AfterEach
  void close() {
    master.close();
  }

  private RunMedia.Series series(ScriptMedia.Kind kind) {
    return new RunMedia.Series("a", kind, steps);
  }

  private String shownAfterASecond() {
    for (int i = 0; i < 4; i++) {
      viewModel.refresh(SampleScripts.run("s", RunState.RUNNING));
      window.tasks().doAll();
    }
    return ((MediaContent.Text) viewModel.content().get().orElseThrow()).text();
  }

  @Test
  void theNewestStepIsFollowedUntilTheUserGoesBack() {
    assertThat(shownAfterASecond()).endsWith("step=20");
    steps.add(30L);
    assertThat(shownAfterASecond()).endsWith("step=30");

    viewModel.chooseStep(0);
    steps.add(40L);

    assertThat(shownAfterASecond()).endsWith("step=10");
  }

  @Test
  void aHiddenTabLoadsNoContent() {
    viewModel.setSeen(false);

    viewModel.refresh(SampleScripts.run("s", RunState.SUCCEEDED));
    window.tasks().doAll();

    assertThat(viewModel.series().get()).hasSize(1);
    assertThat(master.requests()).containsExactly("GET " + MEDIA);
  }

  @Test
  void aTinyPictureIsEnlargedWithSharpPixels() throws Exception {
    BufferedImage tiny = new BufferedImage(2, 1, BufferedImage.TYPE_INT_RGB);
    tiny.setRGB(1, 0, 0xffffff);
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(tiny, "png", png);
    List<ScriptMedia> items = List.of(new ScriptMedia.Picture("a", 10, 0, png.toByteArray(), null));

    var content = MediaContent.load(series(ScriptMedia.Kind.PICTURE), 0, step -> items);

    var pixels = ((MediaContent.Pictures) content).tiles().getFirst().image().getPixelReader();
    assertThat(List.of(pixels.getArgb(399, 0), pixels.getArgb(400, 0)))
        .containsExactly(0xff000000, 0xffffffff);
  }

  @Test
  void aWideBinIsNoPeak() {
    var logged = new ScriptMedia.Histogram("a", 0, 0, List.of(0.0, 2.0, 50.0), List.of(2.0, 48.0));

    assertThat(MediaContent.withEvenBins(logged).perMille()).allMatch(it -> Math.abs(it - 20) <= 1);
  }
}
