package io.trainyard.cli.text;

import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.codec.Words;
import java.util.stream.Collectors;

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

  public static String sentence(String computer, ScriptOffer offer) {
    String people = offer.people().stream().map(Words::printable).collect(Collectors.joining(", "));
    return Words.printable(computer)
        + (people.isEmpty() ? " runs no scripts." : " runs the scripts of " + people + ".")
        + (offer.gpus().isEmpty() ? "" : " GPUs: " + gpus(offer) + ".");
  }
}
