application/octet-stream:
  schema:
    type: string
    format: binary
    description: A picture file, with any of the content types {{pictureTypes}}.
