package io.trainyard.cli.text;

import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.team.Person;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Words what a computer has for scripts. */
public final class ScriptOfferText {
  private ScriptOfferText() {}

  public static String gpus(ScriptOffer offer) {
    return offer.gpus().stream()
        .map(gpu ->
            Words.printable(gpu.name())
                + (gpu.memoryBytes() == 0
                    ? ""
                    : " (" + Math.round(gpu.memoryBytes() / (double) (1 << 30)) + " GB)"))
        .collect(Collectors.joining(", "));
  }

  /** Such as "your scripts and those of alice". {@code me} is null if the user is not known. */
  public static String whose(List<String> people, @Nullable String me) {
    String others =
        people.stream()
            .filter(name -> !name.equals(me))
            .map(name -> name.equals(Person.HOST) ? "the host" : Words.printable(name))
            .collect(Collectors.joining(", "));
    if (me != null && people.contains(me)) {
      return "your scripts" + (others.isEmpty() ? "" : " and those of " + others);
    }
    return others.isEmpty() ? "no scripts" : "the scripts of " + others;
  }

  public static String sentence(String computer, ScriptOffer offer, @Nullable String me) {
    return Words.printable(computer)
        + " runs "
        + whose(offer.people(), me)
        + "."
        + (offer.gpus().isEmpty() ? "" : " GPUs: " + gpus(offer) + ".");
  }
}
