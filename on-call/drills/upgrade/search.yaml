- product: nginx|엔진엑스
  cues: nginx|엔진엑스+WebSocket|웹소켓|Upgrade, proxy_read_timeout|worker_connections|worker_rlimit_nofile
