package io.trainyard.cli.dataset;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.TransferProgressLine;
import io.trainyard.client.DatasetNames;
import io.trainyard.client.DatasetsClient;
import io.trainyard.contract.codec.TextEncoding;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard dataset change}: makes a new version of a dataset. */
@Command(name = "change", mixinStandardHelpOptions = true)
public final class DatasetChangeCommand extends ClusterCommand {

  @Parameters(paramLabel = "DATASET", descriptionKey = "base")
  private String dataset = "";

  @Option(names = "--corrections", paramLabel = "CSV")
  private @Nullable Path corrections;

  @Option(names = "--add", paramLabel = "FILE|FOLDER", arity = "1..*")
  private List<Path> added = new ArrayList<>();

  @Option(names = "--labels", paramLabel = "CSV")
  private @Nullable Path labels;

  @Option(names = "--encoding", paramLabel = "NAME")
  private @Nullable String encoding;

  @Option(names = "--rename", paramLabel = "OLD=NEW")
  private Map<String, String> renamed = new LinkedHashMap<>();

  @Option(names = "--note", paramLabel = "TEXT")
  private @Nullable String note;

  @Option(names = "--onto-newest")
  private boolean ontoNewest;

  private final List<String> encodingNotes = new ArrayList<>();

  public DatasetChangeCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    DatasetsClient datasets = context.client().datasets();
    DatasetView base = datasets.find(dataset);
    ChangeList changes = changes(base);
    String newest = ontoNewest ? datasets.versions(base.id()).datasets().get(0).id() : base.id();
    VersionRequest request = changes.request(newest.equals(base.id()) ? null : newest, note);
    checkPlaces(base, request);
    VersionAnswer stored = send(base, request, changes.files());
    return answer(stored, sentences(stored));
  }

  private ChangeList changes(DatasetView base) {
    ChangeList changes = new ChangeList(base, renamed);
    if (corrections != null) {
      changes.correct(read(corrections));
    }
    if (labels != null) {
      changes.addLabelled(read(labels), added);
    }
    try {
      changes.addFiles(added);
    } catch (TrainyardException e) {
      throw new UsageException(e.problem().detail(), e);
    }
    return changes;
  }

  /** These tables have no preview, so a guessed code page is reported. */
  private EditedTable read(Path file) {
    EditedTable table = EditedTable.read(file, TextEncoding.named(encoding));
    if (encoding == null && table.encoding().isCodePage()) {
      encodingNotes.add(
          ImportNote.READ_IN_ENCODING.sentence(file.toString(), table.encoding().charset().name()));
    }
    return table;
  }

  /** A table that was made for an earlier version would silently change other items. */
  private void checkPlaces(DatasetView base, VersionRequest request) {
    if (base.version() != null
        && base.name().equals(DatasetNames.inFull(dataset, base))
        && request.corrections().stream().anyMatch(correction -> correction.index() != null)) {
      throw new UsageException(
          "An index belongs to one version. Name the version that the table was made for, such as %s."
              .formatted(base.versionName()));
    }
  }

  private VersionAnswer send(DatasetView base, VersionRequest request, List<Path> files) {
    try (TransferProgressLine line =
        new TransferProgressLine(
            context.terminal(), !json, "Uploading", "The master stores the version ...")) {
      return context.client().datasets().addVersion(base.id(), request, files, line);
    } catch (TrainyardException e) {
      throw e.code() == ErrorCode.VERSION_CONFLICT ? withRemedy(e, base) : e;
    }
  }

  private TrainyardException withRemedy(TrainyardException conflict, DatasetView base) {
    String remedy =
        ontoNewest
            ? ""
            : " For that, repeat the command for " + base.versionName() + " with --onto-newest.";
    return new TrainyardException(
        conflict.code(),
        "%s%s `trainyard dataset versions %s` shows what has changed."
            .formatted(conflict.problem().detail(), remedy, base.name()),
        conflict);
  }

  private List<String> sentences(VersionAnswer answer) {
    DatasetView made = answer.dataset();
    List<String> text = new ArrayList<>();
    text.add(made.versionName() + " is stored: " + DatasetText.changes(made) + ".");
    text.addAll(encodingNotes);
    text.addAll(answer.notes());
    text.add(
        "`trainyard clone RUN --dataset "
            + made.versionName()
            + "` trains a run again and says whether it helped.");
    return text.stream().map(Words::safe).toList();
  }
}
