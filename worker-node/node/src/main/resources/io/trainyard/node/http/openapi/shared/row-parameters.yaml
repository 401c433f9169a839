- name: dayFirst
  description: Whether 03/04/2026 is the third of April, where the rows leave it open. By default, as in the training data.
  schema: {type: boolean}
- name: strict
  description: Whether to refuse a row with a cell that is missing, cannot be read or has another unit.
  schema: {type: boolean, default: false}
