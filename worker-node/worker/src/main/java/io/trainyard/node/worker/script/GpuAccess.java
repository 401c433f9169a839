package io.trainyard.node.worker.script;

import io.trainyard.system.script.queue.Programs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The variables and the devices by which a script reaches its GPUs.
 *
 * @param devices a pattern for their names in /dev
 */
record GpuAccess(Map<String, String> variables, String devices) {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Pattern MINOR = Pattern.compile("Minor Number *: *(\\d+)");

  /** Those of AMD, of Intel and of WSL, which Trainyard does not give out. */
  private static final String OTHERS = "kfd|dri/renderD\\d+|dxg";

  private static final String DRIVER = "nvidia(ctl|-.*)|nvmap|nvgpu|nvhost-.*|dxg|nvidia";

  /** AMD's driver also obeys CUDA_VISIBLE_DEVICES, so that is set only where NVIDIA's is. */
  static GpuAccess of(List<String> ids, boolean sandbox, Map<String, String> owner)
      throws IOException {
    Optional<Path> smi = Programs.find("nvidia-smi", owner);
    if (smi.isEmpty()) {
      return new GpuAccess(Map.of(), OTHERS);
    } else if (ids.isEmpty()) {
      // Windows would take an empty variable for none at all.
      return cuda(List.of("-1"), owner.containsKey("HIP_VISIBLE_DEVICES") ? OTHERS : "");
    }
    List<String> minors = sandbox ? minors(smi.get(), ids, owner) : List.of();
    // CUDA counts only the cards whose devices it sees.
    return minors.size() == ids.size()
        ? cuda(
            IntStream.range(0, ids.size()).mapToObj(Integer::toString).toList(),
            DRIVER + "(" + String.join("|", minors) + ")")
        : cuda(ids, DRIVER + "\\d+");
  }

  /** The number of a card's device is not its index. MIG devices and WSL have none. */
  private static List<String> minors(Path smi, List<String> ids, Map<String, String> owner)
      throws IOException {
    // CUDA starts this program when it is first used, which it cannot do in a sandbox.
    Optional<Path> loader = Programs.find("nvidia-modprobe", owner);
    if (loader.isPresent() && !Files.exists(Path.of("/dev/nvidia-uvm"))) {
      Programs.output(new ProcessBuilder(loader.get().toString(), "-u", "-c=0"), TIMEOUT);
    }
    if (ids.stream().anyMatch(id -> id.startsWith("MIG-"))) {
      return List.of();
    }
    ProcessBuilder query = new ProcessBuilder(smi.toString(), "-q", "-i", String.join(",", ids));
    return MINOR.matcher(Programs.output(query, TIMEOUT)).results().map(it -> it.group(1)).toList();
  }

  /** With this order, CUDA counts as nvidia-smi does. */
  private static GpuAccess cuda(List<String> visible, String devices) {
    return new GpuAccess(
        Map.of(
            "CUDA_DEVICE_ORDER", "PCI_BUS_ID", "CUDA_VISIBLE_DEVICES", String.join(",", visible)),
        devices);
  }

  List<Path> devicesIn(Path dev) {
    return Stream.of(dev, dev.resolve("dri"))
        .flatMap(folder -> Stream.ofNullable(folder.toFile().listFiles()).flatMap(Stream::of))
        .map(File::toPath)
        .filter(device -> dev.relativize(device).toString().matches(devices))
        .toList();
  }
}
