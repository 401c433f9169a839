package io.trainyard.cli;

import io.trainyard.cli.command.CommandContext;
import java.util.List;

/**
 * Adds the commands of a module that builds on the command line, such as {@code bench}. {@link
 * java.util.ServiceLoader} finds it, because the command line cannot depend on that module.
 */
public interface CommandProvider {
  /** Objects with picocli's annotations, in the order in which the help lists them. */
  List<Object> commands(CommandContext context);
}
