package io.trainyard.cli.command;

import io.trainyard.contract.run.ModelType;

/** The model types as users type them. */
public final class ModelTypeNames extends EnumNames {
  private static final long serialVersionUID = 1L;

  public ModelTypeNames() {
    super(ModelType.class);
  }
}
