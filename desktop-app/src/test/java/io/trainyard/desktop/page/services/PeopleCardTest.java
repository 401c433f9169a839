package io.trainyard.desktop.page.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonList;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.PersonToken;
import io.trainyard.contract.team.Rights;
import io.trainyard.contract.team.Role;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeopleCardTest {
  private static final Person ALICE =
      new Person(
          "alice",
          Role.MEMBER,
          10_000_000_000L,
          2_000_000_000L,
          List.of(new PersonToken("1", "laptop", Instant.EPOCH, null)));

  private final FakeWindow window = new FakeWindow();
  private final TestMaster master = new TestMaster();
  private final FakeConnection connection = new FakeConnection(master.client());
  private final List<PersonDialog.Answer> answers = new ArrayList<>();
  private volatile List<Person> listed = List.of();
  @TempDir Path folder;

  @BeforeEach
  void serve() {
    master.onEach(Route.PEOPLE.path(), () -> new PersonList(listed));
  }

  @BeforeAll
  static void start() throws Exception {
    WindowThread.start();
  }

  @AfterEach
  void close() {
    master.close();
  }

  @Test
  void isHiddenWithoutPeople() throws Exception {
    assertThat(cardOf(ClusterSnapshot.HOST.person()).isVisible()).isFalse();
  }

  @Test
  void showsRoleStorageAndComputersAndLetsOnlyAdminsManage() throws Exception {
    assertThat(cardOf(ClusterSnapshot.HOST.person(), ALICE).lookupAll(".button")).hasSize(2);

    PeopleCard ofMember = cardOf(ALICE, ALICE);

    assertThat(ofMember.lookupAll(".button")).isEmpty();
    assertThat(ofMember.lookupAll(".label"))
        .extracting(label -> ((Label) label).getText())
        .contains("alice", "Member", "2.0 GB of 10.0 GB stored · lends laptop");
  }

  @ParameterizedTest
  @CsvSource({"' Bob', 0.5, 500000000", "bob, '', 0"})
  void theDialogGivesTheStoredNameAndTheLimitInBytes(String name, String limit, long bytes)
      throws Exception {
    assertThat(problemWith(name, limit)).isEmpty();
    assertThat(answers)
        .containsExactly(
            new PersonDialog.Answer("bob", new PersonRequest(Role.MEMBER, bytes), false));
  }

  @ParameterizedTest
  @CsvSource({"host, 10, The name of a person", "bob, -1, Enter the storage limit"})
  void theDialogSaysWhatIsWrong(String name, String limit, String problem) throws Exception {
    assertThat(problemWith(name, limit)).startsWith(problem);
    assertThat(answers).isEmpty();
  }

  private String problemWith(String name, String limit) throws Exception {
    return WindowThread.get(() -> {
      Label over = new Label();
      new Stage().setScene(new Scene(over));
      Person usual = new Person("", Role.MEMBER, null, null, List.of());
      new PersonDialog(new Translations(Language.ENGLISH), usual)
          .show(over, "Invite", "Yes", answers::add);
      Window dialog =
          Window.getWindows().stream()
              .filter(shown -> shown.getScene().lookup("#person-name") != null)
              .findFirst()
              .orElseThrow();
      DialogPane pane = (DialogPane) dialog.getScene().getRoot();
      ((TextField) pane.lookup("#person-name")).setText(name);
      ((TextField) pane.lookup("#person-limit")).setText(limit);
      ((Button) pane.lookupButton(pane.getButtonTypes().get(0))).fire();
      dialog.hide();
      return ((Label) pane.lookup(".danger-text")).getText();
    });
  }

  private PeopleCard cardOf(Person me, Person... people) throws Exception {
    listed = List.of(people);
    return WindowThread.get(() -> {
      connection.setRunsFor(Rights.unlimited(me));
      PeopleCard card = new PeopleCard(window.context(connection, folder), () -> {});
      card.poll();
      window.tasks().doAll();
      return card;
    });
  }
}
