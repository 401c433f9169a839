package io.trainyard.installer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceOfferTest {
  private static final Path NOTICES = Path.of("src/notices");

  @Test
  void offersTheRuntimeAndTheCopyleftLibrariesInsideJars() throws IOException {
    BillOfMaterials bill = BillOfMaterials.of(List.of(), Set.of(), NOTICES.resolve("inside.json"));

    assertThat(offer(bill.parts().values()))
        .contains("Trainyard 1.2.3", "Temurin 17.0.1+2", "three years")
        .contains("OpenJDK 25", "OpenJDK 17", "libquadmath", "Eigen")
        .doesNotContain("OpenBLAS 0", "{");
  }

  @ParameterizedTest
  @CsvSource({
    "LGPL-2.1-only, true",
    "GNU Lesser General Public Licence, true",
    "GPLv2+CE, true",
    "EPL-2.0, true",
    "Eclipse Public License v. 2.0, true",
    "Apache-2.0, false",
    "SIMPLE BSD, false",
    "Public Domain, false"
  })
  void knowsCopyleftLicencesAsPomsNameThem(String licence, boolean listed) throws IOException {
    ObjectNode json = new ObjectMapper().createObjectNode().put("name", "some-library");
    json.putArray("licenses").addObject().putObject("license").put("name", licence);

    assertThat(offer(List.of(new BomComponent(json))).contains("some-library")).isEqualTo(listed);
  }

  private static String offer(Collection<BomComponent> components) throws IOException {
    return new SourceOffer("1.2.3", "Temurin 17.0.1+2", components)
        .fill(Files.readString(NOTICES.resolve(SourceOffer.FILE)));
  }
}
