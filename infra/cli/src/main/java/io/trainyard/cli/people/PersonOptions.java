package io.trainyard.cli.people;

import io.trainyard.cli.command.UsageException;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.Role;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A person with what they may do. */
final class PersonOptions {
  private static final Pattern SIZE = Pattern.compile("(?i)(\\d{1,6}(?:\\.\\d{1,3})?) ?([MGT])B");

  @Parameters(paramLabel = "NAME", descriptionKey = "person.name")
  private String name = "";

  @Option(names = "--role", paramLabel = "viewer|member|admin", descriptionKey = "person.role")
  private @Nullable Role role;

  @Option(names = "--storage", paramLabel = "SIZE", descriptionKey = "person.storage")
  private @Nullable String storage;

  String name() {
    return UsageException.ifRefused(() -> Person.checkName(name));
  }

  PersonRequest request() {
    return new PersonRequest(role, storage == null ? null : bytes(storage));
  }

  /** The REST API takes 0 for no limit, which {@code 0GB} must not mean. */
  static long bytes(String text) {
    if (text.equals("unlimited")) {
      return 0;
    }
    Matcher size = SIZE.matcher(text);
    if (!size.matches() || Double.parseDouble(size.group(1)) == 0) {
      throw new UsageException("--storage takes a size such as 500MB or 10GB, or unlimited.");
    }
    int unit = "MGT".indexOf(Character.toUpperCase(size.group(2).charAt(0)));
    return Math.round(Double.parseDouble(size.group(1)) * Math.pow(1000, unit + 2));
  }
}
