package io.trainyard.contract.internal.text;

import io.trainyard.contract.run.ComputerWork;
import java.util.Objects;

/** Words what a computer has done for a run. Each text follows the computer's name. */
public record ComputerWorkText(Sentences sentences) {
  public static final ComputerWorkText PLAIN = new ComputerWorkText(Sentences.PLAIN);

  public String of(ComputerWork work) {
    long percent = Math.round(100 * work.share());
    long saved = Math.round(Objects.requireNonNullElse(work.savedSeconds(), 0.0));
    String done =
        saved < 1
            ? sentences.get("computer.did", percent)
            : saved < 120
                ? sentences.get("computer.savedSeconds", percent, saved)
                : sentences.get("computer.savedMinutes", percent, Math.round(saved / 60.0));
    double megabits = Objects.requireNonNullElse(work.linkMegabits(), 0.0);
    return sentences
        .find("computer." + work.failure())
        .or(() -> sentences.find("computer." + work.released(), megabits))
        .map(why ->
            percent == 0
                ? sentences.get("computer.noHelp", why)
                : sentences.get("computer.released", done, why))
        .orElse(done);
  }
}
