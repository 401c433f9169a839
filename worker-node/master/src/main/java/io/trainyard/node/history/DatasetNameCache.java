package io.trainyard.node.history;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.service.Datasets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the names of the datasets that runs refer to by id. Runs must be listed while the store
 * is away, so after a failure the ids stand in for a minute. Thread-safe.
 */
public final class DatasetNameCache {
  private static final Logger LOG = LoggerFactory.getLogger(DatasetNameCache.class);
  private static final Pattern ID = Pattern.compile("[0-9a-f]{8,64}");
  private static final Duration PAUSE = Duration.ofMinutes(1);
  private static final int SHORT_ID = 8;

  private final Datasets datasets;
  private final Clock clock;
  private final Map<String, String> names = new ConcurrentHashMap<>();
  private volatile Instant pausedUntil = Instant.MIN;

  public DatasetNameCache(Datasets datasets, Clock clock) {
    this.datasets = datasets;
    this.clock = clock;
  }

  /** Returns a name as it is, and the beginning of an id whose dataset is gone. */
  String nameOf(String reference) {
    if (!ID.matcher(reference).matches()) {
      return reference;
    }
    String standIn = reference.length() == 64 ? reference.substring(0, SHORT_ID) : reference;
    if (!names.containsKey(reference) && clock.instant().isAfter(pausedUntil)) {
      try {
        names.put(reference, datasets.find(reference).name());
      } catch (TrainyardException e) {
        if (e.code() == ErrorCode.DATASET_NOT_FOUND) {
          names.put(reference, standIn);
        } else {
          pausedUntil = clock.instant().plus(PAUSE);
          LOG.atWarn().setCause(e).log("The names of datasets cannot be read at the moment");
        }
      }
    }
    return names.getOrDefault(reference, standIn);
  }
}
