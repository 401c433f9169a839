package io.trainyard.system.download;

import java.time.Duration;

/**
 * How long a download goes on trying.
 *
 * @param unreachable for a server that it has not reached yet
 * @param withoutBytes since the last new bytes, for a server that it has reached
 */
public record Patience(Duration unreachable, Duration withoutBytes) {}
