package io.trainyard.localcluster.doctor;

import io.trainyard.contract.internal.text.NumberFormats;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.process.ComputerMemory;
import java.util.Optional;

/**
 * Checks whether the local cluster fits into the memory.
 *
 * @param total bytes of memory of this computer, or of the container of this process
 * @param available bytes that programs can still use; the total if the system does not report them
 */
record MemoryCheck(long total, long available) {
  static final String NAME = "Memory";

  /** The memory that all processes of the default cluster use after a training. */
  private static final long DEFAULT_CLUSTER = 2_400_000_000L;

  private static final long FULL_CLUSTER = 3_500_000_000L;

  /** The memory that a cluster with one worker uses. */
  private static final long SMALL_CLUSTER = 1_900_000_000L;

  /** The memory of a supervisor, a master and a worker that trains. */
  private static final long EMBEDDED = 1_000_000_000L;

  private static final String LARGEST_PROGRAMS = Shell.HERE.showLargestPrograms();

  static MemoryCheck ofThisComputer() {
    ComputerMemory memory = ComputerMemory.now();
    return new MemoryCheck(memory.total(), memory.available());
  }

  DoctorFinding examine(Optional<LocalClusterStatus> cluster, boolean embedded) {
    if (cluster.isPresent()) {
      String running =
          "The running " + (cluster.get().isEmbedded() ? "embedded mode" : "local cluster");
      long used = cluster.get().totalMemory(); // 0 if the system does not tell
      String amount = used == 0 ? "part" : NumberFormats.ENGLISH.bytes(used);
      return DoctorFinding.ok(
          NAME, running + " uses " + amount + " of " + NumberFormats.ENGLISH.bytes(total));
    }
    String found =
        NumberFormats.ENGLISH.bytes(available)
            + " of "
            + NumberFormats.ENGLISH.bytes(total)
            + " available";
    return embedded ? forEmbeddedMode(found) : forCluster(found);
  }

  private DoctorFinding forEmbeddedMode(String found) {
    if (available < EMBEDDED) {
      return new DoctorFinding(
          NAME,
          total < EMBEDDED ? CheckStatus.FAILS : CheckStatus.WARNING,
          found + ", but training needs " + NumberFormats.ENGLISH.bytes(EMBEDDED),
          LARGEST_PROGRAMS);
    }
    return DoctorFinding.ok(
        NAME,
        found + (available < SMALL_CLUSTER ? ", which is too little for a local cluster" : ""));
  }

  private DoctorFinding forCluster(String found) {
    if (total < SMALL_CLUSTER) {
      return DoctorFinding.fails(
          NAME,
          found + ", which is too little for a local cluster; use the cluster of another computer",
          "trainyard desktop");
    }
    if (available < SMALL_CLUSTER) {
      return DoctorFinding.warning(
          NAME,
          "%s, but a cluster with one worker needs %s; close other programs"
              .formatted(found, NumberFormats.ENGLISH.bytes(SMALL_CLUSTER)),
          LARGEST_PROGRAMS);
    }
    if (available < DEFAULT_CLUSTER) {
      return DoctorFinding.warning(
          NAME,
          "%s, but the default cluster needs %s; start it with one worker"
              .formatted(found, NumberFormats.ENGLISH.bytes(DEFAULT_CLUSTER)),
          "trainyard up --workers 1");
    }
    return DoctorFinding.ok(
        NAME,
        found
            + (available < FULL_CLUSTER ? ", which is too little for the full local cluster" : ""));
  }
}
