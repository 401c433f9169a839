package io.trainyard.node.worker.script;

import io.trainyard.contract.cluster.ScriptOffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * GPUs that one script has to itself. Locks on files tell the other workers, and end with this one.
 */
record GpuLease(Map<String, FileChannel> locks) implements AutoCloseable {
  static final GpuLease NONE = new GpuLease(Map.of());

  /** Returns empty if too few are free. */
  static Optional<GpuLease> take(Path folder, List<ScriptOffer.Gpu> gpus, int count)
      throws IOException {
    GpuLease lease = new GpuLease(new LinkedHashMap<>());
    try {
      for (int i = 0; i < gpus.size() && lease.locks.size() < count; i++) {
        String id = gpus.get(i).id();
        FileChannel file = ScriptCache.openLocks(folder.resolve(id.replace('/', '-') + ".lock"));
        lease.locks.put(id, file);
        if (ScriptCache.tryLock(file, 0, false) == null) {
          file.close();
          lease.locks.remove(id);
        }
      }
    } catch (IOException e) {
      lease.close();
      throw e;
    }
    if (lease.locks.size() < count) {
      lease.close();
      return Optional.empty();
    }
    return Optional.of(lease);
  }

  List<String> ids() {
    return List.copyOf(locks.keySet());
  }

  @Override
  public void close() {
    try {
      for (FileChannel file : locks.values()) {
        file.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
