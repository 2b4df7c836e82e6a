- en: >-
    distributed lock, Redis lock, Redisson, SETNX, SET NX, Redlock, lease time, lock expires while the job is running,
    lock TTL, watchdog, fencing token, two holders, both got the lock, release someone else's lock, holder crashes,
    GC pause, mutex across servers, only one instance runs the scheduled job, batch, ShedLock, unlock before commit,
    lock holder dies, who releases the lock, @Scheduled runs on every pod, cron job, tryLock, leaseTime, waitTime,
    only one machine at a time, mutual exclusion, shared key, claim, owner, deleted another's lock, paused holder
  ko: >-
    분산 락, 분산락, 레디스 락, 레디슨, 레드락, 락 만료, 락이 풀려, 작업 중에 만료, 리스 타임, 워치독, 펜싱 토큰,
    락을 둘 다 잡아, 락 획득, 락 해제, 남의 락, 여러 서버 중 한 대만 실행, 스케줄러 중복 실행, 배치, 스핀락,
    락 잡은 서버가 죽으면, 락은 누가 풀어, 스케줄러가 서버마다 실행, 크론, 한 서버만 작업, 상호 배제, 선점,
    멈춘 사이 만료
  terms: distributed lock, Redlock

- faq: lease-expires
  symptoms: |
    attempt to unlock lock, not locked by current thread
