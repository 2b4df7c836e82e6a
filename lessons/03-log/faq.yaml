- id: loss-window
  act: slow-disk
  option: disk-300ms
  en:
    question: "Can appendfsync everysec lose more than one second?"
    conclusion: "Redis replies before the fsync, so when the disk falls behind, `everysec` can lose one second plus two fsyncs of writes while latency still looks normal."
    fix: "Keep `everysec` on a disk that keeps up, and watch `aof_delayed_fsync` and `iostat -x`."
    words: "at most one second, data-loss window, everysec guarantee, aof_delayed_fsync, fsync is taking too long, several seconds lost, worst case, disk stalls, lost several seconds despite everysec"
  ko:
    question: "appendfsync everysec에서 1초보다 많이 유실될 수 있나요?"
    conclusion: "Redis는 fsync 전에 응답하므로, 디스크가 밀리면 응답 시간은 정상이어도 1초에 fsync 2번의 시간을 더한 만큼 유실될 수 있습니다."
    fix: "`everysec`은 충분히 빠른 디스크에서 쓰고, `aof_delayed_fsync`와 `iostat -x`를 확인하세요."
    words: "최대 1초, 유실 구간, everysec 보장, aof_delayed_fsync, fsync 지연, 몇 초치 유실, 최악의 경우, 디스크가 밀리면, everysec 1초만 유실"

- id: kill-or-power
  act: process
  en:
    question: "How do kill -9 and a power cut differ for data on disk?"
    conclusion: "`kill -9` ends only the process, so the OS still flushes the AOF from its page cache, whereas a power cut wipes everything that was not flushed."
    fix: "Test durability by cutting the host's power, and choose `appendfsync` for that failure."
    words: "process crash vs host crash, SIGKILL, OS page cache, write vs fsync, durability test, killed but lost nothing, kernel buffer, only the process dies, process killed vs power lost"
  ko:
    question: "kill -9와 정전은 데이터 유실 면에서 어떻게 다른가요?"
    conclusion: "`kill -9`는 프로세스만 종료하므로 페이지 캐시의 AOF 기록은 OS가 디스크에 쓰지만, 정전은 아직 디스크에 쓰지 않은 기록을 모두 지웁니다."
    fix: "내구성은 호스트의 전원을 차단해서 테스트하고, `appendfsync`도 그 장애를 기준으로 정하세요."
    words: "프로세스 장애와 서버 장애, 강제 종료, OS 페이지 캐시, write와 fsync 차이, 내구성 테스트, 죽여도 유실 없음, 커널 버퍼, 프로세스만 죽으면, 프로세스 종료와 정전 차이"

- id: aof-rewrite
  act: process
  en:
    question: "Does the AOF grow forever, and what is an AOF rewrite?"
    conclusion: "The AOF grows with every write, so once it has doubled and exceeds `64mb`, Redis rewrites it as a snapshot of the current data followed by new commands."
    fix: "Keep `aof-use-rdb-preamble yes`, and lower `auto-aof-rewrite-percentage` if a smaller file is worth more disk writes."
    words: "AOF too large, BGREWRITEAOF, compact the AOF, hybrid persistence, RDB preamble, AOF file size, shrink, auto rewrite, AOF file is huge"
  ko:
    question: "AOF 파일은 계속 커지나요? AOF 재작성은 무엇인가요?"
    conclusion: "AOF는 쓰기마다 커지므로, 크기가 2배가 되고 `64mb`를 넘으면 Redis가 현재 데이터의 스냅샷 뒤에 새 명령을 덧붙이는 형태로 재작성합니다."
    fix: "`aof-use-rdb-preamble yes`를 유지하고, 디스크 쓰기가 늘더라도 파일을 줄이려면 `auto-aof-rewrite-percentage`를 낮추세요."
    words: "AOF 용량, BGREWRITEAOF, AOF 압축, 하이브리드 영속화, RDB preamble, AOF 파일 크기, 리라이트, rewrite"
