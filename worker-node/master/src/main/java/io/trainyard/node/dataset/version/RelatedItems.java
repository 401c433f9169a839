package io.trainyard.node.dataset.version;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.DataKinds;
import io.trainyard.data.copies.NearCopies;
import io.trainyard.data.copies.Sketcher;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.split.Groups;
import io.trainyard.node.dataset.stored.StoredItems;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the added items that belong to a stored one or to each other: near copies, and the items of
 * one group. In another split or fold they would flatter the score. The added items are numbered on
 * after the stored ones. Blocking.
 */
record RelatedItems(VersionPlan plan, AddedItems added) {
  /** The folders of a path, and the former extension that Roboflow leaves in a name. */
  private static final Pattern NOT_OF_NAME = Pattern.compile("^.*/|_\\w{3,4}(?=\\.rf\\.)");

  /** Regroups the added items. Throws INVALID_DATASET if the groups of rows cannot be known. */
  void find(Path scratch) throws IOException {
    if (added.all().isEmpty()) {
      return;
    }
    int[] groups = Groups.joined(byKeys(), nearCopies(scratch));
    int[] relatives = new int[size()];
    Arrays.fill(relatives, -1);
    // The last one wins, so that a relative of a test item is never trained on.
    IntStream.range(0, stored()).filter(plan::keeps).forEach(at -> relatives[groups[at]] = at);
    for (int at = stored(); at < size(); at++) {
      added.regroup(at - stored(), Integer.toString(groups[at]), relatives[groups[at]]);
    }
  }

  private int[] byKeys() throws IOException {
    GroupKeys keys = new GroupKeys(plan.parent());
    if (keys.lackGroupColumn()) {
      throw TrainyardException.of(
          ErrorCode.INVALID_DATASET, CodedReason.of(ReasonCode.ADD_TO_UNKNOWN_GROUPS));
    }
    if (keys.explainGroups()) {
      added.markGroupsKnown();
    }
    int[] groups = Groups.single(size());
    Map<String, Integer> firstOfFile = new HashMap<>();
    for (int at = stored(); at < size(); at++) {
      groups[at] = firstOfFile.merge(addedAt(at).group(), at, Math::min);
    }
    for (List<Integer> key : keys.all()) {
      long[] values = new long[size()];
      forEachOrigin((at, origin) -> values[at] = keys.valueOf(key, origin));
      Arrays.setAll(values, at -> values[at] == 0 ? at : values[at]);
      groups = Groups.joined(groups, Groups.byKey(values));
    }
    return groups;
  }

  private int[] nearCopies(Path scratch) throws IOException {
    DatasetManifest manifest = plan.parent().manifest();
    Optional<Sketcher> sketcher =
        DataKinds.of(manifest).sketcher(new ItemShape(manifest.itemShape()));
    if (sketcher.isEmpty()) {
      return Groups.single(size());
    }
    List<String> names = new ArrayList<>(Collections.nCopies(size(), ""));
    forEachOrigin((at, origin) -> names.set(at, NOT_OF_NAME.matcher(origin.file()).replaceAll("")));
    Map<String, List<Integer>> classes = new HashMap<>();
    IntStream.range(stored(), size()).forEach(at -> classes.put(classOf(at), new ArrayList<>()));
    // The search jumps between items on several threads, which the chunks do not allow.
    try (FileChannel file =
        FileChannel.open(
            scratch.resolve("compared"),
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE)) {
      long[] starts = new long[size()];
      for (int at = 0; at < size(); at++) {
        List<Integer> members = classes.get(classOf(at));
        if (members != null) {
          members.add(at);
          starts[at] = file.position();
          file.write(content(at));
        }
      }
      return NearCopies.among(
          names,
          at -> classOf(at).hashCode(),
          classes.values(),
          at -> read(file, starts[at]),
          sketcher.get());
    }
  }

  /** Copies share their class or tags, whereas boxes and numbers may differ. */
  private String classOf(int at) {
    return plan.texts().sharedByCopies(at < stored() ? plan.label(at) : addedAt(at).label());
  }

  private ByteBuffer content(int at) throws IOException {
    if (at < stored()) {
      return plan.parent().content(at);
    }
    ByteBuffer content = ByteBuffer.allocate(added.itemBytes());
    added.read(addedAt(at), content);
    return content.flip();
  }

  private ByteBuffer read(FileChannel file, long start) throws IOException {
    ByteBuffer content = ByteBuffer.allocate(added.itemBytes());
    file.read(content, start);
    return content.flip();
  }

  private void forEachOrigin(StoredItems.OriginReceiver receiver) throws IOException {
    plan.parent().forEachOrigin(receiver);
    for (int at = stored(); at < size(); at++) {
      receiver.add(at, addedAt(at).origin());
    }
  }

  private AddedItems.Added addedAt(int at) {
    return added.all().get(at - stored());
  }

  private int stored() {
    return plan.parent().count();
  }

  private int size() {
    return stored() + added.all().size();
  }
}
