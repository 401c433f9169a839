package io.trainyard.contract.internal.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.UserPrincipal;
import org.junit.jupiter.api.Test;

class OwnerOnlyTest {
  @Test
  void theContentOfAFolderInheritsItsAccessList() {
    UserPrincipal user = () -> "Мария";

    assertThat(OwnerOnly.entry(user, true).flags())
        .containsExactlyInAnyOrder(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
    assertThat(OwnerOnly.entry(user, false).flags()).isEmpty();
  }
}
