- name: Idempotency-Key
  description: Repeating a request with the same key creates nothing new.
  schema: {type: string, maxLength: 200}
