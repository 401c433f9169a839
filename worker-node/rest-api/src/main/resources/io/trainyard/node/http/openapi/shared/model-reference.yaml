`model` is the run's id or name, a label, the model's id, or a unique prefix of an id.
