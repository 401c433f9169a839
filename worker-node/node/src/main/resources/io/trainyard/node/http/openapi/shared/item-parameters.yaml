- name: invert
  description: >-
    Whether to swap light and dark in a picture. `auto`, the default, does so only for models of
    digits like MNIST's, or for grey items with `fit=ink`, if the picture's edge is light.
  schema:
    type: string
    enum: {{invertChoices}}
- name: fit
  description: >-
    How to fit a picture to the item size. `ink` cuts out the drawing and centres it like MNIST's
    digits; `whole` scales the whole picture like the training pictures. `auto`, the default, uses
    `ink` only for models of digits like MNIST's, if the edge of the picture has one uniform level
    and the picture does not already have the item size.
  schema:
    type: string
    enum: {{fitChoices}}
- name: dayFirst
  description: Whether 03/04/2026 is the third of April, where the rows leave it open. By default, as in the training data.
  schema: {type: boolean}
- name: strict
  description: Whether to refuse a row with a cell that is missing, cannot be read or has another unit.
  schema: {type: boolean, default: false}
