"""The run of a user's script.

`trainyard run` loads this package into the script's own Python. So all modules except `start`,
`delivery`, `sender` and `spool` need only Python 3.10 and its standard library.
"""
