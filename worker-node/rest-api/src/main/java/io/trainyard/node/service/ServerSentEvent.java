package io.trainyard.node.service;

import org.jspecify.annotations.Nullable;

/**
 * A server-sent event.
 *
 * @param id the position from which the stream can resume: printable ASCII without spaces
 * @param name the type of the event; null for a log line
 * @param json the data: JSON on a single line
 */
public record ServerSentEvent(String id, @Nullable String name, String json) {}
