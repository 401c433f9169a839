package io.trainyard.desktop.page.run;

import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.team.Denial;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.Rights;
import io.trainyard.contract.team.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/** What a master answers about the rights of alice, for the routes that the tests use. */
public final class SampleRights {
  private SampleRights() {}

  public static Rights of(Role role) {
    Person alice = new Person("alice", role, null, null, List.of());
    CodedReason why = new CodedReason(Denial.NEEDS_MEMBER.name(), List.of("alice"));
    return switch (role) {
      case ADMIN -> Rights.unlimited(alice);
      case MEMBER -> ofMember();
      case VIEWER -> new Rights(alice, Map.of(Rights.nameOf(Route.RUN_REMOVE), why), List.of());
    };
  }

  private static Rights ofMember() {
    try {
      return Json.read(Golden.answer(Route.MY_RIGHTS).orElseThrow(), Rights.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
