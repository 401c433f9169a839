package io.trainyard.cli;

import io.trainyard.contract.run.ModelType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * The commands of the program, in the order of the help. They are made on demand, because picocli
 * needs half a second to read the annotations of all.
 */
final class Subcommands {
  private final List<Consumer<CommandLine>> all = new ArrayList<>();
  private final Map<String, Consumer<CommandLine>> byName = new HashMap<>();

  void add(String name, Supplier<Object> command) {
    Consumer<CommandLine> adding = program -> program.addSubcommand(name, command.get());
    all.add(adding);
    byName.put(name, adding);
  }

  /** Adds commands that need all others, or whose names are not known yet. */
  void addToFullList(Supplier<List<Object>> commands) {
    all.add(program -> commands.get().forEach(program::addSubcommand));
  }

  /** Adds the command of this name to the program, or else all. */
  CommandLine addTo(CommandLine program, String name) {
    Consumer<CommandLine> named = byName.get(name);
    if (named == null) {
      return addAllTo(program);
    }
    named.accept(program.setResourceBundle(new HelpTexts()));
    return program;
  }

  CommandLine addAllTo(CommandLine program) {
    program.setResourceBundle(new HelpTexts());
    all.forEach(adding -> adding.accept(program));
    return program;
  }

  /** The texts of {@code help.properties}, and the list of model types that they refer to. */
  private static final class HelpTexts extends ResourceBundle {
    private static final String MODEL_TYPES = "model-types";

    private final ResourceBundle file = getBundle("io.trainyard.cli.help", Locale.ROOT);

    @Override
    protected Object handleGetObject(String key) {
      return key.equals(MODEL_TYPES) ? ModelType.overview(Locale.ROOT) : file.getObject(key);
    }

    @Override
    public Enumeration<String> getKeys() {
      List<String> keys = Collections.list(file.getKeys());
      keys.add(MODEL_TYPES);
      return Collections.enumeration(keys);
    }
  }
}
