package io.trainyard.system.converter;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The box "iref" of a HEIF file. Since iOS 18, metadata and auxiliary pictures also refer to a tone
 * map, and libheif before 1.18 refuses the whole file for that.
 *
 * @param whole the box with its size and type, as a view of the file
 */
record ItemReferences(ByteBuffer whole, long mainItem, Set<Long> toneMaps) {
  private static final int HEAD = 8;

  /** Returns empty if the box is too short, or has a size of 64 bits. */
  static Optional<ItemReferences> of(Box box, long mainItem, Set<Long> toneMaps) {
    ByteBuffer content = box.content();
    ByteBuffer whole =
        ByteBuffer.wrap(content.array())
            .slice(content.arrayOffset() - HEAD, HEAD + content.limit());
    return content.limit() >= Box.FLAGS && whole.getInt(0) == whole.limit()
        ? Optional.of(new ItemReferences(whole, mainItem, toneMaps))
        : Optional.empty();
  }

  /**
   * Hides the references that old versions of libheif refuse. The offsets in the file stay right.
   */
  void hideRefused(boolean transparent) {
    Box box = new Box("iref", whole.slice(HEAD, whole.limit() - HEAD));
    int idBytes = box.version() == 0 ? 2 : 4;
    ByteBuffer kept = ByteBuffer.allocate(box.content().limit() - Box.FLAGS);
    for (Box reference : box.children(Box.FLAGS)) {
      List<Long> targets = targets(reference, idBytes);
      boolean auxiliary = reference.is("auxl");
      boolean refused = targets.size() != 1 || toneMaps.contains(targets.get(0));
      if (!reference.is("cdsc") && !(auxiliary && refused)) {
        put(kept, reference.type(), reference.content().duplicate());
      } else if (auxiliary && transparent && targets.contains(mainItem)) {
        put(kept, "auxl", onlyToMain(reference, idBytes, targets.indexOf(mainItem)));
      }
    }
    if (!replaceBy(kept) && transparent) {
      hideRefused(false);
    }
  }

  private static List<Long> targets(Box reference, int idBytes) {
    return IntStream.range(0, (reference.content().limit() - idBytes - 2) / idBytes)
        .mapToObj(i -> reference.number(idBytes + 2 + i * idBytes, idBytes))
        .toList();
  }

  private static ByteBuffer onlyToMain(Box reference, int idBytes, int place) {
    return ByteBuffer.allocate(2 * idBytes + 2)
        .put(reference.content().slice(0, idBytes))
        .putShort((short) 1)
        .put(reference.content().slice(idBytes + 2 + place * idBytes, idBytes))
        .flip();
  }

  /** The freed bytes become a box of their own. Returns false if they are too few for one. */
  private boolean replaceBy(ByteBuffer kept) {
    int freed = kept.remaining();
    if (freed >= HEAD) {
      whole.putInt(0, whole.limit() - freed);
      put(kept, "free", ByteBuffer.allocate(freed - HEAD));
      whole.put(HEAD + Box.FLAGS, kept, 0, kept.limit());
    }
    return freed == 0 || freed >= HEAD;
  }

  private static void put(ByteBuffer to, String type, ByteBuffer content) {
    to.putInt(HEAD + content.remaining())
        .put(type.getBytes(StandardCharsets.ISO_8859_1))
        .put(content);
  }
}
