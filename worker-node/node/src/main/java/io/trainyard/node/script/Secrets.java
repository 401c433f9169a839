package io.trainyard.node.script;

import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Masks what its name shows to be a secret, because everyone in a cluster can read a run. */
final class Secrets {
  /** Tokenizers and language models have tokens of another kind. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?i)(?!(.*[^a-z])?(bos|eos|pad|unk|sep|cls|mask|start|end|stop|image|max|per)[_-]?token$)"
              + "[\\w./+-]*(token|secret|password|(api|secret|access)[_-]?key)");

  private Secrets() {}

  static String masked(String name, String value) {
    return NAME.matcher(name).matches() && !value.matches("(?i)|true|false|none|null")
        ? "***"
        : value;
  }

  /** A worker needs the command of a queued script as it is. */
  static ScriptRequest masked(ScriptRequest request) {
    ScriptSpec spec = request.script();
    List<String> words = new ArrayList<>();
    String option = "";
    for (String word : spec.command()) {
      String shown = word.startsWith("--") ? word : masked(option, word);
      String[] pair = shown.split("=", 2);
      words.add(pair.length == 2 ? pair[0] + "=" + masked(pair[0], pair[1]) : shown);
      option = word.startsWith("-") ? word : "";
    }
    ScriptSpec masked = new ScriptSpec(words, spec.computer(), spec.commit(), null);
    return spec.job() == null ? new ScriptRequest(masked, request.name(), request.tags()) : request;
  }
}
