package io.trainyard.cli.command;

import io.trainyard.contract.run.ModelType;

public final class ModelTypeNames extends EnumNames {
  private static final long serialVersionUID = 1L;

  public ModelTypeNames() {
    super(ModelType.class);
  }
}
