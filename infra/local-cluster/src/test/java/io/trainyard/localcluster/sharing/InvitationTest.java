package io.trainyard.localcluster.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.team.Person;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class InvitationTest {
  private static final Invitation ONE =
      new Invitation(
          new GatewayAddress(List.of("192.168.1.20"), 7443),
          new JoinToken("a-_".repeat(7) + "b", "Z9".repeat(11)),
          null);

  @Test
  void survivesWhatChatsAndMailsAdd() {
    Random random = new Random(1);
    for (int i = 0; i < 300; i++) {
      StringBuilder text = new StringBuilder(ONE.text());
      text.insert(
          text.length() - random.nextInt(40), List.of("\n", "\r\n", " ", "\u00A0").get(i % 4));
      String pasted =
          List.of("", "  ", "Here it is:\n", "`").get(random.nextInt(4))
              + text
              + List.of("", "\n", "`").get(i % 3);

      assertThat(Invitation.parse(pasted)).as(pasted).isEqualTo(ONE);
    }
    assertThat(Invitation.parse(ONE.text().replace("trainyard join ", ""))).isEqualTo(ONE);
  }

  @Test
  void bothKindsAreReadBackAndNoCutOnePassesForTheOther() {
    Random random = new Random(2);
    for (int i = 0; i < 100; i++) {
      boolean lends = random.nextBoolean();
      String secret = lends ? base64(random, 16) : Person.TOKEN_PREFIX + base64(random, 32);
      Invitation invitation =
          new Invitation(ONE.gateway(), new JoinToken(secret, base64(random, 16)), null);
      String text = invitation.text();

      assertThat(Invitation.parse(text)).isEqualTo(invitation);
      assertThat(invitation.token().lends()).isEqualTo(lends);
      for (int end = 0; end < text.length(); end++) {
        String cut = text.substring(0, end);
        assertThatThrownBy(() -> Invitation.parse(cut))
            .as(cut)
            .isInstanceOfSatisfying(
                JoinException.class,
                e -> assertThat(e.obstacle()).isEqualTo(JoinException.Obstacle.INCOMPLETE));
      }
    }
  }

  private static String base64(Random random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  @Test
  void carriesSeveralAddressesInOneWord() {
    String text = "trainyard join 192.168.1.20+10.8.0.2:7443 " + ONE.token().text();

    assertThat(Invitation.parse(text).gateway().hosts())
        .containsExactly("192.168.1.20", "10.8.0.2");
    assertThat(Invitation.parse(text).text()).isEqualTo(text);
  }
}
