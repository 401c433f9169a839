package io.trainyard.system.script.events;

import static io.trainyard.system.script.events.SampleEvents.hyperparameter;
import static io.trainyard.system.script.events.SampleEvents.records;
import static io.trainyard.system.script.events.SampleEvents.restart;
import static io.trainyard.system.script.events.SampleEvents.scalar;
import static io.trainyard.system.script.events.SampleEvents.write;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventRunsTest {
  @TempDir Path root;
  private final List<String> notices = new ArrayList<>();

  private List<EventRun> find() throws IOException {
    return EventRuns.find(root, bytes -> {}, notices::add);
  }

  private static SampleEvents.Found read(EventRun run) {
    SampleEvents.Found found = new SampleEvents.Found();
    run.read(found.listener(), bytes -> {});
    return found;
  }

  private List<String> runs() throws IOException {
    return find().stream().map(run -> run.folder().getFileName() + " " + read(run).values).toList();
  }

  @Test
  void theFoldersOfOneWriterAreOneRun() throws IOException {
    write(root.resolve("a"), 1);
    write(root.resolve("a/Loss_train"), 1, scalar("Loss", 1, 1));
    write(root.resolve("a/Acc/val"), 1, scalar("Acc", 1, 2));
    write(root.resolve("a/17.5"), 1, hyperparameter("rate", 2, 0.1), scalar("best", 0, 3));
    write(root.resolve("keras/train"), 1, scalar("loss", 0, 4));
    write(root.resolve("keras/validation"), 1, scalar("loss", 0, 5));

    assertThat(runs())
        .containsExactly(
            "a [best@0=3.0, Acc/val@1=2.0, Loss/train@1=1.0]",
            "keras [train/loss@0=4.0, validation/loss@0=5.0]");
  }

  @Test
  void versionsTrialsAndAnExperimentCalledTestAreRunsOfTheirOwn() throws IOException {
    write(root, 1);
    write(root.resolve("grid"), 1);
    for (String name : List.of("grid/1", "grid/2", "logs/version_0", "logs/version_1")) {
      write(root.resolve(name), 1, hyperparameter("rate", 2, 0.1));
    }
    write(root.resolve("test"), 1, scalar("loss", 0, 1));

    assertThat(runs())
        .containsExactly("1 []", "2 []", "version_0 []", "version_1 []", "test [loss@0=1.0]");
  }

  @Test
  void aRestartVoidsEarlierEventsFromItsStepOn() throws IOException {
    write(root, 1, scalar("a", 1, 1), scalar("a", 2, 1), scalar("a", 5, 1));
    write(root, 2, restart(4), scalar("a", 4, 2));
    write(root, 3, restart(2), scalar("a", 2, 3), scalar("a", 3, 3));
    write(root, 4, restart(3), scalar("a", 3, 4));

    assertThat(read(find().getFirst()).values).containsExactly("a@1=1.0", "a@2=3.0", "a@3=4.0");
  }

  @Test
  void aFileThatGrowsKeepsItsIdentityAndIsReadAsItWasFound() throws IOException {
    Path file = write(root, 1, scalar("a", 1, 1));
    EventRun before = find().getFirst();

    Files.write(file, records(scalar("a", 2, 1)), StandardOpenOption.APPEND);

    EventRun after = find().getFirst();
    assertThat(read(before).values).containsExactly("a@1=1.0");
    assertThat(after.identity()).isEqualTo(before.identity());
    assertThat(after.listing()).isNotEqualTo(before.listing());
  }

  @Test
  void aFileWithoutAnyEventIsNoRunButANotice() throws IOException {
    Files.writeString(root.resolve("events.out.tfevents.1.host"), "version https://git-lfs");

    assertThat(find()).isEmpty();
    assertThat(notices).singleElement().asString().contains("tfevents.1.host is damaged");
  }

  @Test
  void anEventOverTheLimitIsSkipped() throws IOException {
    write(root, 1, new byte[EventFile.MAX_EVENT_BYTES + 1], scalar("a", 1, 1));

    SampleEvents.Found found = read(find().getFirst());

    assertThat(found.values).containsExactly("a@1=1.0");
    assertThat(found.notices).singleElement().asString().contains("more than 32 MB");
  }

  @Test
  void aChangedByteCostsOneEventAndACutCostsTheRest() throws IOException {
    Random random = new Random(11);
    Path path = root.resolve("file");
    for (int round = 0; round < 500; round++) {
      byte[][] events = new byte[1 + random.nextInt(6)][];
      Arrays.setAll(events, i -> new byte[random.nextInt(40)]);
      Arrays.stream(events).forEach(random::nextBytes);
      byte[] file = records(events);
      int hit = random.nextInt(events.length);
      int at =
          records(Arrays.copyOf(events, hit)).length + random.nextInt(1, events[hit].length + 16);
      List<byte[]> expected = new ArrayList<>(List.of(events));
      if (random.nextBoolean()) {
        file[at] = (byte) (file[at] ^ random.nextInt(1, 256));
        expected.remove(hit);
      } else {
        file = Arrays.copyOf(file, at);
        expected = expected.subList(0, hit);
      }
      List<byte[]> read = new ArrayList<>();

      Optional<String> notice = new EventFile(Files.write(path, file), file.length).read(read::add);

      assertThat(read).as("round %d", round).containsExactlyElementsOf(expected);
      assertThat(notice).as("round %d", round).isPresent();
    }
  }
}
