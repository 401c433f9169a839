package io.trainyard.localcluster.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandHeapTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"runs, -Xmx256m", "soak, -Xmx4g"})
  void onlyASoakGetsALargeHeap(String command, String flag) throws IOException {
    String arguments = new StartScript(folder, "printf '%s\\n' \"$@\"").run(List.of(), command);

    assertThat(arguments.lines()).filteredOn(word -> word.startsWith("-Xmx")).containsExactly(flag);
  }
}
