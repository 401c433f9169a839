package io.trainyard.tools.soak;

import java.util.List;

/**
 * What the process of a service used {@link EarlyAndLate early and late} in its life. The process
 * is the one that ran for the longest time, because faults replace processes.
 *
 * @param minutes how long the process was observed
 * @param lateMemoryChange see {@link EarlyAndLate#lateChange}
 * @param heapMemory this and the next two are the kinds of {@link ResidentMemory}
 */
record ResourceUse(
    String service,
    double minutes,
    long earlyMemory,
    long lateMemory,
    long lateMemoryChange,
    long earlyOpenFiles,
    long lateOpenFiles,
    EarlyAndLate heapMemory,
    EarlyAndLate otherAnonymousMemory,
    EarlyAndLate mappedFileMemory) {

  /**
   * @param samples of one process in the order of time; at least one
   */
  static ResourceUse of(String service, List<ResourceSample> samples) {
    List<ResidentMemory> memory = samples.stream().map(ResourceSample::memory).toList();
    EarlyAndLate total = EarlyAndLate.of(memory, ResidentMemory::total);
    EarlyAndLate openFiles = EarlyAndLate.of(samples, ResourceSample::openFiles);
    return new ResourceUse(
        service,
        samples.getLast().minute() - samples.get(0).minute(),
        total.early(),
        total.late(),
        EarlyAndLate.lateChange(memory, ResidentMemory::total),
        openFiles.early(),
        openFiles.late(),
        EarlyAndLate.of(memory, ResidentMemory::heap),
        EarlyAndLate.of(memory, ResidentMemory::otherAnonymous),
        EarlyAndLate.of(memory, ResidentMemory::mappedFiles));
  }
}
