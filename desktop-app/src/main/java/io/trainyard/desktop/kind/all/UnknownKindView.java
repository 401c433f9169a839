package io.trainyard.desktop.kind.all;

import io.trainyard.desktop.kind.KindView;

/** A kind that only a newer master knows. Its datasets are listed, without anything special. */
final class UnknownKindView implements KindView {}
