package io.trainyard.desktop.kind.sound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.model.HeardClip;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.kind.FileButtons;
import io.trainyard.desktop.kind.Questions;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.system.sound.PlainWav;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records for a model that hears one second. */
class SoundInputTest implements Questions {
  @TempDir Path folder;
  private final FakeAudio audio = new FakeAudio();
  private final FakeWindow window = new FakeWindow();
  private final List<float[]> asked = new ArrayList<>();

  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
  }

  @Test
  void countsDownToTheLengthOfAClipAndAsksAboutIt() throws Exception {
    List<String> during = new ArrayList<>();

    String status = record((scene, button) -> during.add(button.getText() + status(scene)));

    assertThat(during).containsExactly("StopRecording… 0.6 s left");
    assertThat(status).isEqualTo("Your recording");
    assertThat(asked).hasSize(1);
    assertThat(asked.get(0)).hasSize(16_000);
    assertThat(asked.get(0)[8]).isCloseTo(0.5f, within(0.001f));
  }

  @Test
  void aSecondClickEndsIt() throws Exception {
    record((scene, button) -> button.fire());

    assertThat(asked).map(clip -> clip.length).containsExactly(11 * FakeAudio.BLOCK);
  }

  @Test
  void leavingThePageClosesTheMicrophoneAndAsksNothing() throws Exception {
    record((scene, button) -> scene.setRoot(new HBox()));

    assertThat(audio.blocks).isEqualTo(11);
    assertThat(asked).isEmpty();
  }

  @Test
  void saysThatThereIsNoMicrophone() throws Exception {
    audio.connected = false;

    assertThat(record((scene, button) -> {})).startsWith("No microphone can be opened");
  }

  @Test
  void takesZerosForAMissingPermission() throws Exception {
    audio.level = 0;

    assertThat(record((scene, button) -> {})).contains("only silence", "allow Trainyard");
    assertThat(asked).isEmpty();
  }

  /** Clicks Record, acts after ten blocks, and returns the status at the end. */
  private String record(BiConsumer<Scene, Button> meanwhile) throws Exception {
    try (TestMaster master = new TestMaster()) {
      return WindowThread.get(() -> {
        PageContext context = window.context(new FakeConnection(master.client()), folder);
        FileButtons files = new FileButtons(context.texts(), given -> {});
        SoundInput input = new SoundInput(context, files, this, 16_000, new ClipPlayer(audio));
        Scene scene = new Scene(new HBox(input.node()));
        Button button = (Button) scene.lookup("#record");
        audio.beforeBlock =
            number -> {
              if (number == 10) {
                meanwhile.accept(scene, button);
              }
            };
        button.fire();
        window.tasks().doAll();
        assertThat(button.getText()).isEqualTo("Record");
        return status(scene);
      });
    }
  }

  private static String status(Scene scene) {
    return scene.lookup(".field-hint") instanceof Label label ? label.getText() : "";
  }

  @Override
  public void askFile(Supplier<byte[]> file) {
    asked.add(PlainWav.samples(file.get()));
  }

  @Override
  public void askItem(ItemRequest item) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void askNothing() {
    asked.clear();
  }

  @Override
  public Function<byte[], HeardClip> clipDecoder() {
    throw new UnsupportedOperationException();
  }
}
