- cues: write skew|쓰기 스큐|쓰기 왜곡

- symptoms: |
    could not serialize access due to read/write dependencies
