- name: dayFirst
  description: Whether 03/04/2026 is the third of April, where the rows leave it open. By default, as in the training data.
  schema: {type: boolean}
- name: encoding
  description: The encoding of a table file, such as `UTF-8` or `windows-1250`. By default, it is detected.
  schema: {type: string}
- name: strict
  description: Whether to refuse a row with a cell that is missing, cannot be read or has another unit.
  schema: {type: boolean, default: false}
- name: threshold
  description: For a model that detects objects, the lowest probability of a box. By default, the model's own.
  schema: {type: number, minimum: 0.01, maximum: 1}
