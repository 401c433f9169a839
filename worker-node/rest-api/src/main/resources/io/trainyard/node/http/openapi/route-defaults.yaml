# What a route in routes/ has unless it says otherwise. Each needs a `summary` of a few words and
# a `description` in Markdown. The schemas and examples of JSON bodies come from the contract.
#
# All files here are Mustache templates: RouteDocs lists their values, and partials are in shared/.

# Each with `name`, `description` and `schema`. The node refuses any other query parameter.
query: []
request:
  # In the same form as `query`.
  headers: []
  bodyRequired: true
  # Bodies other than JSON, as OpenAPI's `content`. Generators of clients know a file only by
  # `type: string` with `format: binary`, as application/octet-stream or as a part of a form.
  files: {}
response:
  status: 200
  # The media type of an answer that is not JSON.
  fileType: null
  # Whether the route also answers `Accept: text/csv`.
  csv: false
  # Further responses that are no errors, as OpenAPI's `responses`.
  others: {}
# Without those that any route can have.
errors: []
