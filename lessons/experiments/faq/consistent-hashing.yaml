- id: ring-or-modulo
  tour: consistent-hashing
  en:
    question: "What is consistent hashing, and why is modulo not enough?"
    conclusion: "Adding a server changes `hash % servers` for most keys, whereas consistent hashing puts the servers on a ring and moves only the keys near the new one."
    fix: "For servers that each hold different data, use `hash-type consistent` in HAProxy or `hash ... consistent` in nginx."
    words: "consistent hashing, hash ring, modulo hashing, rehashing, add a cache node, keys remapped, logged out after adding a server, mod N"
  ko:
    question: "안정 해시는 무엇이고 나머지 연산과 어떻게 다른가요?"
    conclusion: "`hash % servers`는 서버를 추가하면 대부분의 키가 이동하지만, 안정 해시는 서버를 링에 배치하므로 새 서버 근처의 키만 이동합니다."
    fix: "서버마다 다른 데이터를 가진다면 HAProxy의 `hash-type consistent`나 nginx의 `hash ... consistent`를 사용합니다."
    words: "안정 해시, 일관된 해싱, 컨시스턴트 해싱, 해시 링, 모듈러, 리해싱, 캐시 노드 추가, 키 재배치, 증설 후 로그아웃"
