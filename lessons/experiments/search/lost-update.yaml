- symptoms: |
    could not serialize access due to concurrent update
