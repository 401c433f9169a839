- name: invert
  description: >-
    Whether to swap light and dark in a picture. `auto`, the default, makes the ink of a grey
    picture as light or dark as in the training pictures, if those have a plain background.
  schema:
    type: string
    enum: {{invertChoices}}
- name: fit
  description: >-
    How to fit a picture to the item size. `ink` cuts out the drawing or object, and gives it the
    size and place of the training pictures; `whole` scales the whole picture. `auto`, the default,
    uses `ink` if the training pictures have a plain background and this picture differs from them.
  schema:
    type: string
    enum: {{fitChoices}}
