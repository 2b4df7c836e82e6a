- symptoms: |
    could not serialize access due to read/write dependencies
