package io.trainyard.data.extension.sound;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.item.Split;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SpeakersTest {
  private static final List<String> THREE = List.of("anna", "ben", "cleo");

  /** Two takes of each name, as yes/anna_1.wav. */
  private static List<Clip> clips(String label, List<String> names) {
    return names.stream()
        .flatMap(name -> Stream.of(name + "_1.wav", name + "_2.wav"))
        .map(
            file -> new Clip(new ArchivePath(List.of(label), file), Split.TRAINING, label, 0, 1, 1))
        .toList();
  }

  private static boolean found(List<String> ofYes, List<String> ofNo) {
    return Speakers.of(
            Stream.concat(clips("yes", ofYes).stream(), clips("no", ofNo).stream()).toList(), true)
        .isPresent();
  }

  @Test
  void namesAreSpeakersIfHalfOfThemOccurInBothClasses() {
    assertThat(found(THREE, List.of("anna", "ben", "dora"))).isTrue();
    assertThat(found(THREE, List.of("anna", "dora", "emil"))).isFalse();
  }

  @Test
  void eachClassNeedsASpeakerForEachSplit() {
    assertThat(found(THREE, THREE)).isTrue();
    assertThat(found(THREE, List.of("anna", "ben"))).isFalse();
  }

  @Test
  void nearlyAllClipsMustNameTheirSpeaker() {
    assertThat(
            found(
                List.of("anna", "ben", "cleo", "dora", "emil"),
                List.of("anna", "ben", "cleo", "dora", "7")))
        .isTrue();
    assertThat(found(THREE, List.of("anna", "ben", "cleo", "7"))).isFalse();
  }
}
