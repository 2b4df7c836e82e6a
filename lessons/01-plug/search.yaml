- table: persistence/loss
  en: >-
    lose data, gone after a crash, kill -9, power cut, RDB or AOF, persistence, durable, which appendfsync,
    seconds of writes lost, Redis crashed and came back with older values, minutes earlier
  ko: >-
    레디스 데이터가 날아가나요, 사라지나요, 손실, 죽으면, 장애, RDB와 AOF 차이, 영속화, 유실 범위, 최근 몇 초 치를 잃어

- en: >-
    Redis restart, restarted, reboot, crash, crashed, dies, killed, goes down, comes back empty, lose data, lost data,
    data loss, data gone, keys gone, disappear, vanish, wiped, survive a restart, in-memory database, volatile,
    power cut, power outage, kill -9, OOM killed, container, pod, docker volume, logged out, persistence by default,
    primary store, source of truth, safe to keep data only in Redis, graceful shutdown, RDB or AOF,
    session store rebooted, RDB vs AOF, choose RDB or AOF, redeploy wipes the tokens
  ko: >-
    레디스 재시작, 재부팅, 재기동, 껐다 켜면, 꺼지면, 죽으면, 내려가면, 다운, 데이터 날아가나요, 날아감, 날라가요,
    날아갔어요, 사라져요, 사라짐, 없어져요, 유실, 손실, 증발, 초기화, 남아 있나요, 살아 있나요, 보존, 인메모리, 휘발성,
    정전, 전원, 강제 종료, 컨테이너, 도커 볼륨, 파드, 로그아웃, 영속성, 퍼시스턴스, 메인 저장소, RDB랑 AOF 차이,
    레디스에만 넣어도, 레디스에만 저장, RDB AOF 비교, RDB와 AOF 중, 재배포하면 토큰이 사라져
  terms: durability, power cut, kill -9, Redis
  related: snapshot, AOF
