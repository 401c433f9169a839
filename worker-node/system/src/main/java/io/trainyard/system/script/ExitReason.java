package io.trainyard.system.script;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out why a script has ended. Thread-safe. */
public final class ExitReason {
  /** Begins the lines of a rank. */
  public static final Pattern RANK = Pattern.compile("^\\[rank(\\d{1,5})]: ?");

  /** A later worker gives this reason for a script whose end nobody has recorded. */
  public static final String HOST_KILLED =
      "The process that ran the script was killed, or its computer went down.";

  /** The last line of Trainyard's launcher of ranks. */
  private static final Pattern FAILED_RANK =
      Pattern.compile("trainyard: Rank (\\d{1,2}) has failed\\.");

  private static final Pattern SIGNALLED_RANK =
      Pattern.compile("failed \\(exitcode: -(\\d{1,2})\\) local_rank: (\\d+)");

  /** When a rank fails, the others lose their connections to it, or their launcher stops them. */
  private static final Pattern CONSEQUENCE =
      Pattern.compile("/gloo/|NCCL|Dist(Backend|Network|Store)Error|stopped by SIGTERM");

  private static final int INTERRUPTED_ON_WINDOWS = 0xC000013A;

  /** The last exception of each rank, by the prefix of its lines, which can alternate. */
  private final Map<String, String> exceptions = new LinkedHashMap<>();

  private final Set<String> inTraceback = new HashSet<>();
  private @Nullable ScriptEnd told;
  private @Nullable String signalledRank;
  private String failedRank = "";
  private String last = "";
  private boolean ignored;

  /** Keeps the last failure that a training reports. Earlier trainings can end after it. */
  synchronized void told(ScriptEnd end) {
    told = end.state() == RunState.SUCCEEDED ? told : end;
  }

  synchronized void errorLine(String printed) {
    Matcher prefix = RANK.matcher(printed);
    String rank = prefix.lookingAt() ? prefix.group() : "";
    String line = printed.substring(rank.length());
    Matcher failed = FAILED_RANK.matcher(printed);
    if (failed.matches()) {
      failedRank = "[rank" + failed.group(1) + "]: ";
    } else if (line.startsWith("  File \"")) {
      inTraceback.add(rank);
    } else if (line.startsWith("Exception ignored")) {
      ignored = true;
    } else if (!line.isBlank() && !line.startsWith(" ")) {
      endTraceback(rank, line);
      Matcher signal = SIGNALLED_RANK.matcher(line);
      if (signal.find()) {
        signalledRank =
            "Local rank %s was ended by signal %s.".formatted(signal.group(2), signal.group(1));
      }
      last = line;
    }
  }

  private void endTraceback(String rank, String line) {
    if (inTraceback.remove(rank)) {
      // After the traceback of a rank, torchrun prints one of its own.
      if (!ignored && !line.contains("ChildFailedError")) {
        exceptions.put(rank, line);
      }
      ignored = false;
    }
  }

  /** Leaves only the last line of the output, for an exit code that was not the script's own. */
  public static String withoutCode(String reason) {
    return reason.replaceFirst("^Exit code \\d+, after: ", "");
  }

  public static boolean isConsequence(String reason) {
    return CONSEQUENCE.matcher(reason).find();
  }

  /** If Trainyard has started several ranks here, the reason begins with the one that failed. */
  synchronized ScriptEnd of(int code) {
    ScriptEnd end = withoutRank(code);
    if (failedRank.isEmpty() || end.state() != RunState.FAILED) {
      return end;
    }
    String own = code == 1 ? exceptions.getOrDefault(failedRank, end.reason()) : end.reason();
    return new ScriptEnd(
        end.state(), failedRank + Objects.requireNonNullElse(own, "Exit code " + code + "."), code);
  }

  private ScriptEnd withoutRank(int code) {
    if (code == 0) {
      return new ScriptEnd(RunState.SUCCEEDED, null, code);
    } else if (code == 130 || code == INTERRUPTED_ON_WINDOWS) {
      return new ScriptEnd(RunState.CANCELLED, null, code);
    } else if (told != null) {
      String reason = told.reason();
      boolean follows = code == 1 && reason != null && isConsequence(reason);
      return new ScriptEnd(told.state(), follows ? cause().orElse(reason) : reason, code);
    }
    return new ScriptEnd(RunState.FAILED, reason(code), code);
  }

  /** The first failure that is not the consequence of another. */
  private Optional<String> cause() {
    return uncaught()
        .filter(CONSEQUENCE.asPredicate().negate())
        .findFirst()
        .or(() -> Optional.ofNullable(signalledRank));
  }

  /** PyTorch gives the prefix only to exceptions that end a rank, so they displace any other. */
  private Stream<String> uncaught() {
    return exceptions.entrySet().stream()
        .filter(it -> !it.getKey().isEmpty() || exceptions.size() == 1)
        .map(Map.Entry::getValue);
  }

  private @Nullable String reason(int code) {
    String after = last.isEmpty() ? null : "Exit code " + code + ", after: " + last;
    return switch (code) {
      case 1 -> cause().or(() -> uncaught().findFirst()).orElse(after);
      case 137 -> "The script was killed (signal 9), perhaps because the memory was full.";
      case 139 -> "The script crashed with a segmentation fault (signal 11).";
      case 143 -> "The script was terminated (signal 15).";
      default -> after;
    };
  }
}
