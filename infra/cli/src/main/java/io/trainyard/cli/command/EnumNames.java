package io.trainyard.cli.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Locale;

/** The names of an enum's constants in lower case, for the help and for the shell to complete. */
public abstract class EnumNames extends ArrayList<String> {
  protected EnumNames(Class<? extends Enum<?>> type) {
    super(
        Arrays.stream(type.getEnumConstants())
            .map(constant -> constant.name().toLowerCase(Locale.ROOT))
            .toList());
  }
}
