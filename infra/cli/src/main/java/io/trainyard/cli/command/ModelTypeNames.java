package io.trainyard.cli.command;

import io.trainyard.contract.run.ModelType;

public final class ModelTypeNames extends EnumNames {
  public ModelTypeNames() {
    super(ModelType.class);
  }
}
