package io.trainyard.desktop.kind.sound;

import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.model.HeardClip;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.kind.FileButtons;
import io.trainyard.desktop.kind.ItemInput;
import io.trainyard.desktop.kind.Questions;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import io.trainyard.system.sound.PlainWav;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2MZ;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows one clip, from a file or from the microphone, and asks about it. */
final class SoundInput implements ItemInput {
  private static final Logger LOG = LoggerFactory.getLogger(SoundInput.class);
  private static final double MAX_HEIGHT = 200;

  private final PageContext context;
  private final Translations texts;
  private final FileButtons files;
  private final Questions questions;
  private final int samples;
  private final ClipPlayer player;
  private final StackPane stage = new StackPane();
  private final Label status = LabelFactory.wrapped("", "field-hint");
  private final FontIcon recordIcon = new FontIcon();
  private final Button record = Buttons.of("", this::toggleRecording);
  private final TitledCard card;
  private @Nullable RunningTask task;

  /** Ends the running recording when it is set; null while there is none. */
  private @Nullable AtomicBoolean finished;

  /** The latest file that proved longer than a clip. */
  private @Nullable Path longFile;

  SoundInput(
      PageContext context, FileButtons files, Questions questions, int samples, ClipPlayer player) {
    this.context = context;
    this.texts = context.texts();
    this.files = files;
    this.questions = questions;
    this.samples = samples;
    this.player = player;
    record.setGraphic(recordIcon);
    record.setId("record");
    VBox.setVgrow(stage, Priority.ALWAYS);
    stage.setMaxHeight(MAX_HEIGHT);
    FlowPane buttons = new FlowPane(8, 8, record, files.file(), files.folder());
    card = new TitledCard(texts.get("sound.yours"), stage, status, buttons);
    card.getStyleClass().add("drawing-card");
    stop();
  }

  @Override
  public Node node() {
    return card;
  }

  /** Only a short clip is shown. Other files get a prediction for each of their windows. */
  @Override
  public boolean canShow(Path file) {
    return !file.equals(longFile)
        && !Files.isDirectory(file)
        && !file.toString().toLowerCase(Locale.ROOT).endsWith(".zip");
  }

  @Override
  public void load(Path file) {
    stop();
    questions.askNothing();
    String title = texts.get("models.openThis", file.getFileName());
    Function<byte[], HeardClip> decoder = questions.clipDecoder();
    say(String.valueOf(file.getFileName()), false);
    BlockingWork<Optional<HeardClip>> hear =
        progress ->
            Files.size(file) > PictureUse.MAX_FILE_BYTES
                ? Optional.empty()
                : Optional.of(decoder.apply(Files.readAllBytes(file)));
    task =
        context.start(
            BackgroundTask.unlisted(title, hear)
                .onSuccess(clip ->
                    clip.ifPresentOrElse(heard -> loaded(file, heard), () -> answerWindows(file)))
                .onFailure(failure -> say(FailureMessage.of(texts, failure).happened(), true)));
  }

  private void loaded(Path file, HeardClip clip) {
    String name = String.valueOf(file.getFileName());
    ask(Base64.getDecoder().decode(clip.wav()), name);
    List<String> notes = clip.notes().stream().map(texts.importNotes()::of).toList();
    say((name + "\n" + String.join("\n", notes)).strip(), false);
    if (clip.longer()) {
      answerWindows(file);
    }
  }

  private void answerWindows(Path file) {
    longFile = file;
    files.open().accept(List.of(file));
  }

  private void ask(byte[] wav, String name) {
    String text = Base64.getEncoder().encodeToString(wav);
    stage.getChildren().setAll(new ClipView(player, texts, text, name));
    questions.askFile(() -> wav);
  }

  private void toggleRecording() {
    if (finished != null) {
      finished.set(true);
      return;
    }
    stop();
    player.stop();
    questions.askNothing();
    AtomicBoolean started = new AtomicBoolean();
    setRecording(started);
    WaveformView live = new WaveformView();
    stage.getChildren().setAll(framed(live));
    ObjIntConsumer<float[]> show =
        (clip, count) ->
            context.tasks().ui().execute(() -> showRecording(started, live, clip, count));
    task =
        context.start(
            BackgroundTask.unlisted(
                    texts.get("sound.record"),
                    progress -> player.device().recordClip(samples, started::get, show))
                .onSuccess(this::recorded)
                .onFailure(this::cannotRecord));
  }

  /** Logs the cause, because the words of the audio driver would not help the user. */
  private void cannotRecord(Throwable failure) {
    LOG.warn("The microphone cannot record", failure);
    refuse("sound.noMicrophone");
  }

  private void showRecording(AtomicBoolean of, WaveformView live, float[] clip, int count) {
    if (!of.equals(finished)) {
      return;
    }
    if (!ClipView.isShown(card)) {
      stop(); // Nobody expects the microphone to be open on another page.
    } else {
      live.show(clip);
      live.position().set((double) count / samples);
      say(texts.get("sound.recording", (double) (samples - count) / SoundPreparation.RATE), false);
    }
  }

  private void recorded(float[] clip) {
    // Without permission, macOS and Windows open the microphone, and give zeros.
    if (IntStream.range(0, clip.length).allMatch(i -> clip[i] == 0)) {
      refuse("sound.silence");
    } else {
      stop();
      ask(PlainWav.of(clip), texts.get("sound.recorded"));
      say(texts.get("sound.recorded"), false);
    }
  }

  private void refuse(String key) {
    stop();
    say(texts.get(key), true);
  }

  @Override
  public void stop() {
    if (task != null) {
      task.cancel();
      task = null;
    }
    if (finished != null) {
      finished.set(true);
    }
    setRecording(null);
    String hint = texts.get("sound.drop", SoundKindView.seconds(texts, samples));
    stage.getChildren().setAll(framed(LabelFactory.wrapped(hint, "muted")));
    say("", false);
  }

  private void setRecording(@Nullable AtomicBoolean now) {
    finished = now;
    record.setText(texts.get(now == null ? "sound.record" : "sound.stop"));
    recordIcon.setIconCode(now == null ? Material2MZ.MIC : Material2MZ.STOP);
  }

  private static Node framed(Node content) {
    StackPane frame = new StackPane(content);
    frame.getStyleClass().add("clip");
    return frame;
  }

  private void say(String text, boolean wrong) {
    status.setText(text);
    Nodes.mark(status, "wrong", wrong);
  }
}
