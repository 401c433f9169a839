package io.trainyard.acceptance;

import java.util.List;
import java.util.stream.Stream;

/** The released versions whose clients are tested, oldest first. */
enum Release {
  V0_1_0("0.1.0", "45e075928a5cebdec2c0eb9c1b24c2bd85329b4a"),
  V0_2_0("0.2.0", "f91157092968cea950dac4a52e930ca506cf24bd"),
  V0_3_0("0.3.0", "c27ba8f3c3713e9bda1456877f6ecab978bf62c3"),
  V0_4_0("0.4.0", "6f5aa7d3c0cdfd146f8b3cfa0808fe5953bad03e"),
  V0_5_0("0.5.0", "32669ada321b15d4130680b0516770af58d338c8"),
  V0_6_0("0.6.0", "cb7f8e4fcf54e760f6308a7665283d2d70636133");

  final String version;
  final String commit;

  Release(String version, String commit) {
    this.version = version;
    this.commit = commit;
  }

  /** Itself and the earlier ones. */
  List<Release> history() {
    return Stream.of(values()).filter(release -> release.compareTo(this) <= 0).toList();
  }
}
