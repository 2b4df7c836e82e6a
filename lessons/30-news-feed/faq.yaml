- id: celebrity
  act: star
  option: pull-celebrities
  table: news-feed/main
  en:
    question: "How should a feed handle an author with very many followers?"
    conclusion: "Pushing a post to feeds costs one write per follower, so a celebrity's post occupies a consumer for a long time and delays the ordinary posts behind it."
    fix: "Push ordinary posts, but store a celebrity's post once and merge it into each feed on read."
    words: "celebrity problem, millions of followers, influencer post, hybrid fan-out, feed delay, popular account, merge on read, slow fan-out, timeline lags when a celebrity posts"
  ko:
    question: "팔로워가 아주 많은 사용자의 글은 피드에 어떻게 전달하나요?"
    conclusion: "글을 피드에 푸시하려면 팔로워마다 쓰기가 한 번씩 필요하므로, 유명인의 글 하나가 컨슈머를 오래 점유해 뒤의 일반 글까지 늦어집니다."
    fix: "일반 글은 푸시하고, 유명인의 글은 한 번만 저장해 두었다가 피드를 읽을 때 합치세요."
    words: "유명인 문제, 셀럽, 연예인, 인플루언서, 팔로워 수백만, 하이브리드 팬아웃, 피드 지연, 읽을 때 병합, 유명인이 글을 올리면"

- id: prefetch
  act: star
  en:
    question: "Why do messages wait while other RabbitMQ consumers are idle?"
    conclusion: "RabbitMQ sends even a busy consumer up to its prefetch, 250 by default in Spring, so those messages wait behind one slow job (head-of-line blocking)."
    fix: "Set `spring.rabbitmq.listener.simple.prefetch=1` for slow listeners, or give long jobs their own queue."
    words: "prefetch, idle consumers, unacked messages, one slow job delays others, queue looks empty, uneven consumers, long and short jobs, head-of-line blocking in a queue"
  ko:
    question: "노는 RabbitMQ 컨슈머가 있는데 왜 메시지가 밀리나요?"
    conclusion: "RabbitMQ는 바쁜 컨슈머에게도 prefetch(Spring 기본값 250)만큼 미리 보내므로, 그 메시지들이 느린 작업 하나 뒤에서 기다립니다."
    fix: "느린 리스너에는 `spring.rabbitmq.listener.simple.prefetch=1`을 설정하거나, 오래 걸리는 작업의 큐를 분리하세요."
    words: "프리페치, prefetch, 노는 컨슈머, unacked, 느린 작업 하나, 큐는 비었는데 지연, 컨슈머 쏠림, 긴 작업 짧은 작업"

- id: when-pull
  act: bots
  table: news-feed/main
  en:
    question: "When is it cheaper to build a feed on read?"
    conclusion: "Fan-out on read builds only the feeds that somebody opens, so it costs far less when posts are frequent and reads are rare."
    fix: "Use pull where posts times followers exceeds reads times followed authors."
    words: "when pull is better, write-heavy feed, inactive users, rarely read, wasted fan-out, frequent posts, switch to pull, unread feeds"
  ko:
    question: "피드를 읽을 때 만드는 편이 유리한 경우는 언제인가요?"
    conclusion: "읽기 시점 팬아웃은 누군가 여는 피드만 만들므로, 글은 자주 올라오고 조회는 드물 때 비용이 훨씬 적습니다."
    fix: "글 수와 팔로워 수의 곱이 조회 수와 팔로우한 작성자 수의 곱보다 크면 풀(pull) 방식을 사용하세요."
    words: "풀 모델이 유리, 쓰기 많은 피드, 휴면 사용자, 비활성 유저, 팬아웃 낭비, 잦은 게시, pull 전환, 안 읽는 피드"

- id: ids-in-feed
  act: star
  en:
    question: "Should a feed store post IDs or copies of the posts?"
    conclusion: "A feed that stores only IDs loads its posts on read (hydration), so editing or deleting a post needs no fan-out."
    fix: "Push IDs with `ZADD`, trim each feed to its newest entries, and skip deleted posts when you load them."
    words: "hydration, deleted post in feeds, edited post, only post IDs, feed sorted set"
  ko:
    question: "피드에는 글 ID와 본문 중 무엇을 저장해야 하나요?"
    conclusion: "피드에 ID만 저장하면 조회할 때 글을 불러오므로(하이드레이션), 글을 수정하거나 삭제해도 팬아웃이 필요 없습니다."
    fix: "`ZADD`로 ID를 넣어 피드마다 최신 항목만 남기고, 글을 불러올 때 삭제된 글은 거르세요."
    words: "하이드레이션, 피드의 삭제된 글, 게시글 수정 반영, 글 ID만 저장, 피드 sorted set"

- id: pipeline-error
  act: star
  en:
    question: "Is a Redis pipeline atomic if one command fails?"
    conclusion: "A Redis pipeline is not a transaction, so the other commands still run when one fails, and a retry runs them again."
    fix: "In a pipeline that may be retried, use commands that are safe to repeat, such as `ZADD`, instead of `INCR`."
    words: "executePipelined throws, pipeline partial failure, pipeline atomicity, pipeline versus transaction, pipeline rollback"
  ko:
    question: "Redis 파이프라인은 명령 하나가 실패하면 모두 취소되나요?"
    conclusion: "Redis 파이프라인은 트랜잭션이 아니므로 명령 하나가 실패해도 나머지는 실행되고, 재시도하면 그 명령들이 한 번 더 실행됩니다."
    fix: "재시도될 수 있는 파이프라인에는 `INCR` 대신 `ZADD`처럼 반복해도 안전한 명령을 쓰세요."
    words: "executePipelined 예외, 파이프라인 부분 실패, 파이프라인 원자성, 파이프라인과 트랜잭션 차이, 파이프라인 롤백"
