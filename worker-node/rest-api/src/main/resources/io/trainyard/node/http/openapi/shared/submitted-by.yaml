- name: submittedBy
  description: Only what this person has submitted. `me` is the caller, and `host` the owner of the access token.
  schema: {type: string}
