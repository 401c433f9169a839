package io.trainyard.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.text.Style;
import io.trainyard.localcluster.doctor.CheckStatus;
import io.trainyard.localcluster.doctor.DoctorFinding;
import java.util.List;
import org.junit.jupiter.api.Test;

class DoctorTextTest {
  private static final DoctorFinding GOOD = DoctorFinding.ok("Disk", "9.0 GB free in /home");
  private static final DoctorFinding SO_SO =
      DoctorFinding.warning("Open files", "1024", "ulimit -n 65536");
  private static final DoctorFinding BAD =
      DoctorFinding.fails("Redis", "No Redis", "brew install redis");

  @Test
  void showsASymbolTheCheckTheFindingAndTheRemedy() {
    DoctorText text = new DoctorText(Style.PLAIN, true, 80);

    assertThat(text.lines(GOOD)).containsExactly("  ✓ Disk        9.0 GB free in /home");
    assertThat(text.lines(SO_SO))
        .containsExactly("  ! Open files  1024", "                → ulimit -n 65536");
    assertThat(new DoctorText(Style.PLAIN, false, 80).lines(BAD).get(0)).startsWith("  X Redis");
  }

  @Test
  void wrapsLongSentencesAtTheWidthOfTheTerminal() {
    DoctorFinding longer =
        DoctorFinding.ok("Disk", "one two three four five six seven eight nine ten eleven");

    assertThat(new DoctorText(Style.PLAIN, true, 60).lines(longer))
        .containsExactly(
            "  ✓ Disk        one two three four five six seven eight nine",
            "                ten eleven");
  }

  @Test
  void replacesControlCharacters() {
    DoctorFinding forged = DoctorFinding.ok("Disk", "in /\u001b[2J\nhome");

    assertThat(new DoctorText(Style.PLAIN, true, 80).lines(forged))
        .containsExactly("  ✓ Disk        in /?[2J?home");
  }

  @Test
  void summarizesTheWorstStatus() {
    DoctorText text = new DoctorText(Style.PLAIN, true, 80);

    assertThat(text.end(report(GOOD))).isEqualTo("Ready to train. Try `trainyard train cnn`.");
    assertThat(text.end(report(SO_SO, GOOD))).startsWith("Ready to train, with one warning.");
    assertThat(text.end(report(DoctorFinding.warning("Maths", "too slow", null))))
        .startsWith("It is not known whether");
    assertThat(text.end(report(BAD, SO_SO))).startsWith("One check failed.");
    assertThat(report(SO_SO, BAD, GOOD).status()).isEqualTo(CheckStatus.FAILS);
  }

  private static DoctorReport report(DoctorFinding... findings) {
    return DoctorReport.of("Trainyard", List.of(findings));
  }
}
