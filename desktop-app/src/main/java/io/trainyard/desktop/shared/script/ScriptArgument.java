package io.trainyard.desktop.shared.script;

import org.jspecify.annotations.Nullable;

/**
 * An option of a script.
 *
 * @param option with its dashes, such as "--lr"
 * @param value that of the command, or else the default; null if neither is known
 */
public record ScriptArgument(String option, @Nullable String value) {}
