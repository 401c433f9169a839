package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.node.config.ScriptOffers;
import io.trainyard.system.script.queue.ScriptPermission;
import io.trainyard.system.script.queue.ScriptWorkspaces;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "bwrap is a script for sh")
class ScriptResourcesTest {
  @TempDir Path home;

  @Test
  void whenAPromisedSandboxFailsScriptsAreRefusedUntilItWorksOrTheOwnerAgrees() throws IOException {
    ScriptResources resources = resources();
    allow(true);
    FakePrograms.write(home.resolve("bwrap"), "exit 1");

    assertThatThrownBy(() -> resources.sandbox("alice")).hasMessageContaining("stopped working");
    assertThat(resources.allows("alice")).isFalse();
    allow(false);
    assertThat(resources.allows("alice")).isTrue();
    allow(true);
    FakePrograms.write(home.resolve("bwrap"), "exit 0");
    assertThat(resources.allows("alice")).isTrue();
  }

  @Test
  void aPermissionOfVersion070HoldsAndGetsASandboxWhereOneWorks() throws IOException {
    ScriptResources resources = resources();
    Files.writeString(ScriptPermission.file(home), "alice\nhost\n");

    assertThat(resources.sandbox("alice")).isEmpty();
    assertThat(resources.offers().get().people()).containsExactly("alice", "host");
    FakePrograms.write(home.resolve("bwrap"), "exit 0");
    assertThat(resources.sandbox("alice")).isPresent();
  }

  private void allow(boolean needsSandbox) throws IOException {
    var permission = new ScriptPermission(List.of("alice"), needsSandbox, List.of(), Map.of());
    Files.writeString(ScriptPermission.file(home), permission.text());
  }

  private ScriptResources resources() {
    return new ScriptResources(
        "worker-1",
        "lab",
        home,
        ScriptWorkspaces.of(home),
        new ScriptOffers(home, Map.of("PATH", home.toString())),
        (id, out) -> false,
        run -> {
          throw new AssertionError(run);
        },
        run -> {
          throw new AssertionError(run);
        },
        URI.create("http://127.0.0.1"));
  }
}
