package io.trainyard.desktop.kind.sound;

import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import io.trainyard.system.sound.PlainWav;
import java.util.Base64;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.animation.KeyFrame;
import javafx.animation.KeyValue;
import javafx.animation.Timeline;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2MZ;

/** A clip with its length. A click or a key plays it, and another one stops it. */
final class ClipView extends VBox {
  private final ClipPlayer player;
  private final Translations texts;
  private final String wav;
  private final String name;
  private final String length;
  private final FontIcon icon = new FontIcon();
  private final Label caption = LabelFactory.caption("");
  private final WaveformView waveform = new WaveformView();
  private final Timeline progress;
  private boolean playing;

  /** Takes the WAV file in base64: a page has many clips, so it is decoded only when needed. */
  ClipView(ClipPlayer player, Translations texts, String wav, String name) {
    this.player = player;
    this.texts = texts;
    this.wav = wav;
    this.name = name;
    float[] samples = samples();
    length = SoundKindView.seconds(texts, samples.length);
    Duration time = Duration.seconds((double) samples.length / SoundPreparation.RATE);
    progress = new Timeline(new KeyFrame(time, new KeyValue(waveform.position(), 1)));
    waveform.show(samples);
    caption.setGraphic(icon);
    setVgrow(waveform, Priority.ALWAYS);
    getChildren().addAll(waveform, caption);
    getStyleClass().addAll("clip", "playable");
    ClickableNode.makeClickable(this, name, this::toggle);
    Tooltip.install(this, new Tooltip(name));
    waveform.position().addListener((position, before, now) -> stopUnlessShown());
    ended(ClipPlayer.Ending.OVER);
  }

  private float[] samples() {
    return PlainWav.samples(Base64.getDecoder().decode(wav));
  }

  private void toggle() {
    if (playing) {
      player.stop();
      return;
    }
    player.play(samples(), this::ended);
    playing = true;
    icon.setIconCode(Material2MZ.STOP);
    caption.setText(length);
    setAccessibleText(texts.get("sound.stopClip", name));
    progress.playFromStart();
  }

  private void stopUnlessShown() {
    if (playing && !isShown(this)) {
      player.stop();
    }
  }

  /** Pages leave the scene, but tabs only become invisible, of which no descendant is told. */
  static boolean isShown(Node node) {
    return node.getScene() != null
        && Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible);
  }

  private void ended(ClipPlayer.Ending ending) {
    boolean mute = ending == ClipPlayer.Ending.NO_SPEAKER;
    playing = false;
    progress.stop();
    waveform.position().set(0);
    icon.setIconCode(mute ? Material2MZ.VOLUME_OFF : Material2MZ.PLAY_ARROW);
    caption.setText(mute ? texts.get("sound.noSpeaker") : length);
    setAccessibleText(texts.get("sound.playClip", name, caption.getText()));
  }
}
