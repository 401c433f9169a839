package io.trainyard.node.dataset.version;

import static io.trainyard.node.dataset.stored.VersionErrors.invalid;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.Addition;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.Preparation.FolderUse;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.node.dataset.stored.VersionErrors;
import io.trainyard.node.service.UploadedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes new items as a prediction does, with the dataset's preparation, so that its models and
 * embeddings stay valid. Blocking. Used by one thread.
 */
final class AdditionReader {
  private static final String FIELD = "additions";
  private static final Pattern TABLE =
      Pattern.compile("(?i).*\\.([ct]sv|xlsx?|ods|parquet|jsonl?|ndjson|arff|gz|zip)");
  private static final Pattern FILE_NAME = Pattern.compile(".*\\.[A-Za-z]\\w{1,4}");

  private final VersionPlan plan;
  private final AddedItems added;
  private final DatasetManifest manifest;
  private final Preparation preparation;
  private final ItemPreparer preparer;
  private final Set<String> notes = new LinkedHashSet<>();
  private int unlabelled;

  AdditionReader(VersionPlan plan, AddedItems added) {
    this.plan = plan;
    this.added = added;
    this.manifest = plan.parent().manifest();
    this.preparation =
        DataKinds.orPlain(
            DataKinds.preparationOf(manifest), manifest.itemShape(), manifest.labels());
    this.preparer = DataKinds.of(manifest).preparer(new ItemShape(manifest.itemShape()));
  }

  /** A file that no addition names is added whole. Returns notes for the user. */
  List<String> read(List<Addition> additions, List<UploadedFile> files, Path scratch)
      throws IOException {
    Map<Integer, List<Addition>> byPart = new HashMap<>();
    for (int i = 0; i < additions.size(); i++) {
      Addition one = additions.get(i);
      Integer part = one.part();
      if (Stream.of(part, one.cells(), one.values()).filter(Objects::nonNull).count() != 1) {
        throw invalid(FIELD, "Addition %d must have one of part, cells and values.", i + 1);
      } else if (part == null) {
        addSent(one, "addition " + (i + 1));
      } else if (part < 0 || part >= files.size()) {
        throw invalid(
            FIELD,
            "The request has %d files, counted from 0, so there is no part %d.",
            files.size(),
            part);
      } else {
        byPart.computeIfAbsent(part, key -> new ArrayList<>()).add(one);
      }
    }
    for (int part = 0; part < files.size(); part++) {
      addFile(files.get(part), byPart.getOrDefault(part, List.of(Addition.ofFile(part))), scratch);
    }
    notes.addAll(preparer.notes());
    // The preparer words its notes for predictions, but an added item gets no range.
    notes.removeIf(note -> note.startsWith("The range does not hold"));
    if (unlabelled > 0) {
      notes.add(ImportNote.ADDED_WITHOUT_LABEL.sentence(unlabelled));
    }
    return List.copyOf(notes);
  }

  private void addSent(Addition one, String name) throws IOException {
    Map<String, String> cells = Objects.requireNonNullElse(one.cells(), Map.of());
    List<@Nullable Object> values = new ArrayList<>();
    List<List<Double>> lists = Objects.requireNonNullElse(one.values(), List.of());
    if (lists.stream().anyMatch(list -> list == null || list.size() != lists.get(0).size())) {
      throw invalid(FIELD, "The values of %s must be lists of equal length.", name);
    }
    lists.forEach(values::addAll);
    Item item =
        one.cells() == null
            ? new Item.Values(values, lists.size())
            : new Item.Row(new HashMap<>(cells));
    String own = DataKinds.of(manifest).labelColumn().map(cells::get).orElse(null);
    add(
        name,
        () -> prepare(item),
        one.label() == null ? own : one.label(),
        new Place("", 0, cells, /* window= */ false),
        name);
  }

  private void addFile(UploadedFile file, List<Addition> wanted, Path scratch) throws IOException {
    if (isOneItem(file, wanted)) {
      Item item = file.asPicture(PictureUse.Invert.AUTO, PictureUse.Fit.AUTO);
      add(
          file.name(),
          () -> prepare(item),
          wanted.get(0).label(),
          new Place(file.name(), 0, Map.of(), /* window= */ false),
          file.path().toString());
      return;
    }
    FileItems sink = new FileItems(file, wanted);
    notes.addAll(
        preparer.read(
            DatasetFile.of(file.path(), sink.name),
            Files.createTempDirectory(scratch, "file"),
            manifest.labels(),
            sink));
    sink.finish();
  }

  /** Datasets of texts and pictures also take tables. Only rows are named by numbers. */
  private boolean isOneItem(UploadedFile file, List<Addition> wanted) {
    boolean namesRows =
        wanted.stream().anyMatch(addition -> String.valueOf(addition.item()).matches("\\d+"));
    boolean isTable = namesRows || TABLE.matcher(file.name()).matches();
    return preparation.folderUse() == FolderUse.ITEM_FILES
        && !(isTable && preparation.textFileTable().isPresent())
        && !(preparation.takesPicturesInTables() && TABLE.matcher(file.name()).matches());
  }

  private PreparedItem prepare(Item item) {
    preparer.checkKind(item.getClass());
    return preparer.prepare(item);
  }

  private record Place(String file, long line, Map<String, String> cells, boolean window) {}

  private void add(
      String name, ItemSink.PendingItem item, @Nullable String label, Place place, String group)
      throws IOException {
    ItemContent content;
    try {
      content = item.prepare().content();
    } catch (TrainyardException e) {
      if (e.code().type() != ErrorType.USER) {
        throw e;
      }
      throw new TrainyardException(
          ErrorCode.INVALID_DATASET,
          "%s cannot be added. %s".formatted(Words.safe(name), e.getMessage()),
          e);
    }
    // Only the columns that the dataset keeps: a user may have left out others as private.
    List<String> cells =
        Stream.ofNullable(manifest.origins())
            .flatMap(origins -> origins.columns().stream())
            .map(column -> Objects.toString(place.cells().get(column), ""))
            .toList();
    added.add(
        content,
        plan.given(label, name),
        new ItemOrigin(place.file(), place.line(), cells),
        group,
        place.window());
  }

  /** Takes the wanted items of a table, or the windows of a recording or sound. */
  private final class FileItems implements ItemSink {
    private final UploadedFile file;
    private final String name;

    /** The key is the name of an item; the key null stands for all other items. */
    private final Map<@Nullable String, Addition> wanted = new HashMap<>();

    private final Set<String> unseen = new TreeSet<>();
    private final int before = added.all().size();
    private List<String> columns = List.of();
    private @Nullable LabelColumn labelColumn;
    private long line;

    FileItems(UploadedFile file, List<Addition> additions) {
      this.file = file;
      this.name = file.name().substring(file.name().lastIndexOf('/') + 1);
      additions.forEach(addition -> wanted.put(addition.item(), addition));
      additions.stream().map(Addition::item).filter(Objects::nonNull).forEach(unseen::add);
    }

    @Override
    public void begin(List<String> names, @Nullable LabelColumn label) {
      columns = names;
      labelColumn = label;
    }

    @Override
    public void lacks(List<String> missing) {
      throw VersionErrors.refused(
          "%s has no column %s. New rows need the columns that the dataset is learned from."
              .formatted(file.name(), Words.some(missing, 5)));
    }

    @Override
    public void atLine(long number) {
      line = number;
    }

    @Override
    public void add(String item, List<String> cells, PendingItem pending) throws IOException {
      Addition one = wanted.getOrDefault(item, wanted.get(null));
      unseen.remove(item);
      if (one == null) {
        return;
      }
      String label = one.label() == null ? labelIn(cells) : one.label();
      if (one.item() == null && (label == null || !LabelType.of(manifest).isLabel(label))) {
        unlabelled++;
        return;
      }
      Map<String, String> byColumn = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      IntStream.range(0, columns.size()).forEach(i -> byColumn.put(columns.get(i), cells.get(i)));
      // The first cell of a window is its recording, or its file within an archive.
      String whole = preparation.folderUse() == FolderUse.WHOLE ? cells.get(0) : "";
      String path = FILE_NAME.matcher(whole).matches() && !whole.equals(name) ? whole : file.name();
      AdditionReader.this.add(
          item.startsWith(name) ? item : name + (line == 0 ? ", " + item : " line " + line),
          pending,
          label,
          new Place(path, line, byColumn, !whole.isEmpty() && !whole.equals(item)),
          file.path() + "/" + (whole.isEmpty() ? item : whole));
    }

    /** Only the whole table shows whether 1.250 is more than a thousand, or -999 a gap. */
    private @Nullable String labelIn(List<String> cells) {
      if (labelColumn == null) {
        return null;
      }
      String cell = cells.get(labelColumn.index());
      ToDoubleFunction<String> numbers = labelColumn.numbers();
      if (numbers == null || Unit.ofLabel(preparation).refuses(cell)) {
        return cell;
      }
      double number = numbers.applyAsDouble(cell);
      return Double.isNaN(number) ? null : Double.toString(number);
    }

    @Override
    public void addIndependent(String item, List<String> cells, long bytes, IndependentItem start)
        throws IOException {
      add(item, cells, () -> start.start().prepare());
    }

    @Override
    public void flush() {}

    void finish() {
      if (!unseen.isEmpty()) {
        throw invalid(FIELD, "%s has no item \"%s\".", name, unseen.iterator().next());
      }
      if (added.all().size() == before) {
        throw invalid(
            "label", "No item of %s has a label. Give one, or let a model propose them.", name);
      }
    }
  }
}
