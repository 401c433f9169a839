{{#pictureTypes}}
{{.}}:
  schema:
    contentMediaType: {{.}}
{{/pictureTypes}}
