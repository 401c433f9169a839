package io.trainyard.desktop.shared.dataset;

import io.trainyard.client.NewDataset;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.Storing;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.desktop.task.RunningTask;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An entry of the list: a dataset or an upload. Immutable. */
public sealed interface DatasetEntry {
  /** Identifies the entry across reloads of the list. */
  String key();

  /** The name, or all names of a dataset that has several. */
  String name();

  record Stored(DatasetView view) implements DatasetEntry {
    @Override
    public String key() {
      return "dataset " + view.id();
    }

    @Override
    public String name() {
      return String.join(", ", view.allNames());
    }
  }

  /** A finished upload that is not saved yet. */
  record Staged(StagedUpload upload) implements DatasetEntry {
    @Override
    public String key() {
      return "upload " + upload.id();
    }

    @Override
    public String name() {
      return upload.name();
    }
  }

  /** A running upload from this window. */
  record Uploading(String name, RunningTask task) implements DatasetEntry {
    @Override
    public String key() {
      return "sending " + name;
    }
  }

  /** A failed upload from this window. Its dataset is null if the files could not be read. */
  record Failed(String name, Exception failure, @Nullable NewDataset dataset)
      implements DatasetEntry {

    /** The columns that could have the classes, if the user has to select one. */
    public List<String> classColumns() {
      return choices("label");
    }

    /** The values that the refusal offers for an option. */
    public List<String> choices(String option) {
      if (dataset != null
          && failure instanceof TrainyardException refusal
          && option.equals(refusal.problem().field())) {
        return Objects.requireNonNullElse(refusal.problem().choices(), List.of());
      }
      return List.of();
    }

    @Override
    public String key() {
      return "failed " + name;
    }
  }

  /** A dataset that the master is storing, started by any client. */
  record BeingStored(Storing storing) implements DatasetEntry {
    @Override
    public String key() {
      return "storing " + storing.name();
    }

    @Override
    public String name() {
      return storing.name();
    }
  }
}
