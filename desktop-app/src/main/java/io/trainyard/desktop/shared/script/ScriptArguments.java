package io.trainyard.desktop.shared.script;

import io.trainyard.contract.script.ScriptJob;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the options that take a value, by reading a script as text. It never runs the script. */
public final class ScriptArguments {
  private static final Logger log = LoggerFactory.getLogger(ScriptArguments.class);
  private static final int MAX_BYTES = 1_000_000;
  private static final Pattern CALL = Pattern.compile("\\.(?:add_argument|option)\\(");
  private static final Pattern NAME =
      Pattern.compile("\\s*+(?:[\"']-\\w++[\"'],\\s*+)?[\"'](--?\\w[\\w.-]*+)[\"']");
  private static final Pattern FLAG =
      Pattern.compile("store_(true|false|const)|BooleanOptional|is_flag|[\"'](count|version)[\"']");
  private static final Pattern DEFAULT =
      Pattern.compile(
          "\\bdefault\\s*=\\s*(?:[\"']([^\"'\\n]*)[\"']|(-?[\\d.][\\d._e+-]*))\\s*[,)]");
  private static final Pattern OPTION = Pattern.compile("--?[a-zA-Z][\\w.-]*");

  /** The options of the scripts that this window has sent, by archive: none can be downloaded. */
  private static final Map<String, List<ScriptArgument>> SENT = new ConcurrentHashMap<>();

  private ScriptArguments() {}

  /** Reads at most one small file. */
  public static List<ScriptArgument> of(ScriptDraft draft) {
    ScriptJob job = draft.folder() == null ? draft.earlier().job() : null;
    return merged(
        job == null ? declared(source(draft)) : SENT.getOrDefault(job.folder(), List.of()).stream(),
        draft.command());
  }

  static void remember(ScriptJob job, ScriptDraft draft) {
    SENT.put(job.folder(), declared(source(draft)).toList());
  }

  private static List<ScriptArgument> merged(
      Stream<ScriptArgument> declared, List<String> command) {
    Map<String, ScriptArgument> found = new LinkedHashMap<>();
    Stream.concat(declared, given(command)).forEach(it -> found.put(it.option(), it));
    return List.copyOf(found.values());
  }

  private static Stream<ScriptArgument> declared(String source) {
    return CALL.splitAsStream(source.replaceAll("(?m)^[ \\t]*+#.*", ""))
        .skip(1)
        .flatMap(call -> {
          Matcher name = NAME.matcher(call);
          Matcher value = DEFAULT.matcher(call);
          if (!name.lookingAt() || FLAG.matcher(call).find()) {
            return Stream.empty();
          }
          String text = value.find() ? value.group(value.start(1) >= 0 ? 1 : 2) : null;
          return Stream.of(new ScriptArgument(name.group(1), text));
        });
  }

  /** The options before the script's file are those of Python. */
  private static Stream<ScriptArgument> given(List<String> command) {
    List<ScriptArgument> found = new ArrayList<>();
    for (int i = file(command).map(command::indexOf).orElse(0) + 1; i < command.size(); i++) {
      String[] pair = command.get(i).split("=", 2);
      String next = i + 1 < command.size() ? command.get(i + 1) : "--";
      boolean valued = pair.length == 2 || !next.matches("(?s)-(?![\\d.]).*");
      if (valued && OPTION.matcher(pair[0]).matches() && !pair[0].equals("-m")) {
        found.add(new ScriptArgument(pair[0], pair.length == 2 ? pair[1] : next));
      }
    }
    return found.stream();
  }

  /** The Python file that a command runs. */
  static Optional<String> file(List<String> command) {
    return command.stream().filter(word -> word.endsWith(".py")).findFirst();
  }

  private static String source(ScriptDraft draft) {
    Path folder = draft.folder();
    return folder == null
        ? ""
        : file(draft.command()).map(name -> read(new File(folder.toFile(), name))).orElse("");
  }

  /** Returns the start of a file, or nothing: the options are only suggestions. */
  static String read(File file) {
    if (!file.isFile()) {
      return "";
    }
    try (var in = new FileInputStream(file)) {
      return new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
    } catch (IOException e) {
      log.info("Cannot read the options of a script", e);
      return "";
    }
  }
}
