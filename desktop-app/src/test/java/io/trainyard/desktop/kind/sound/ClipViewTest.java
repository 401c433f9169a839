package io.trainyard.desktop.kind.sound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.system.sound.PlainWav;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ClipViewTest {
  private final FakeAudio audio = new FakeAudio();
  private final ClipPlayer player = new ClipPlayer(audio);
  private final Translations texts = new Translations(Language.ENGLISH);

  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
  }

  @Test
  void playsOneClipAtATime() throws Exception {
    ClipView dog = clip("dog", 152_000);
    ClipView cat = clip("cat", 16_000);

    assertThat(press(dog)).isEqualTo("Stop dog");
    assertThat(press(cat)).isEqualTo("Stop cat");
    assertThat(WindowThread.get(dog::getAccessibleText)).isEqualTo("Play dog, 9.5 s");

    assertThat(letEnd()).isEqualTo("152000 stopped");
    assertThat(letEnd()).isEqualTo("16000 to the end");
    await().until(() -> WindowThread.get(cat::getAccessibleText).equals("Play cat, 1 s"));
  }

  @Test
  void stopsAtTheSecondKeyAndWhenItsTabIsHidden() throws Exception {
    ClipView dog = clip("dog", 152_000);

    press(dog);
    assertThat(press(dog)).isEqualTo("Play dog, 9.5 s");
    assertThat(letEnd()).isEqualTo("152000 stopped");

    press(dog);
    WindowThread.get(() -> {
      dog.getParent().setVisible(false);
      return true;
    });
    WindowThread.nextFrame();
    assertThat(letEnd()).isEqualTo("152000 stopped");
  }

  @Test
  void saysThatThereIsNoSpeaker() throws Exception {
    audio.connected = false;
    ClipView dog = clip("dog", 152_000);

    press(dog);

    await().until(() -> WindowThread.get(dog::getAccessibleText).endsWith("No speaker"));
  }

  @Test
  void datasetsOfSoundsHaveClips() {
    assertThat(KindViews.drawing(ItemSample.clip("dog", PlainWav.of(new float[1]))))
        .containsInstanceOf(SoundDrawing.class);
    assertThat(new SoundKindView().describeItem(texts, List.of(80_000), null, 0))
        .isEqualTo("clips up to 5 s");
  }

  private ClipView clip(String name, int samples) throws Exception {
    String wav = Base64.getEncoder().encodeToString(PlainWav.of(new float[samples]));
    return WindowThread.get(() -> {
      ClipView clip = new ClipView(player, texts, wav, name);
      return (ClipView) new Scene(new HBox(clip)).lookup(".clip");
    });
  }

  /** Returns what a screen reader then says. */
  private static String press(ClipView clip) throws Exception {
    return WindowThread.get(() -> {
      clip.fireEvent(
          new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.SPACE, false, false, false, false));
      return clip.getAccessibleText();
    });
  }

  private String letEnd() throws InterruptedException {
    audio.endings.release();
    return String.valueOf(audio.played.poll(1, TimeUnit.MINUTES));
  }
}
