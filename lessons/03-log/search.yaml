- en: >-
    AOF, append only file, appendonly, appendfsync always, everysec, no, fsync every write, fsync every second,
    log every write to disk, command log, lose one second, AOF rewrite, BGREWRITEAOF, AOF file keeps growing,
    huge file, corrupt, truncated AOF, replay the log, slow disk, flush to disk, page cache
  ko: >-
    AOF, 어펜드, 에프싱크, 매 쓰기마다 디스크, 1초마다 기록, 1초치, 명령 로그, 모든 쓰기를 파일에 기록, 리라이트,
    재작성, AOF 파일이 계속 커져요, 파일 깨짐, 손상, 디스크에 내려, 느린 디스크, 페이지 캐시
  terms: AOF, fsync, page cache
  related: durability, kill -9

- faq: loss-window
  symptoms: |
    Asynchronous AOF fsync is taking too long

- symptoms: |
    Bad file format reading the append only file
    Unexpected end of file reading the append only file
    short read while loading the AOF file
    MISCONF Errors writing to the AOF file
