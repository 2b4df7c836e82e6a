/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_PARTITIONS_WORDS_H
#define LAB_SCREENS_PARTITIONS_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(LOG_BROKERS, "brokers", "브로커");
OWN_WORD(LOG_LEADS, "leads %u", "%u개 이끔");
OWN_WORD(LOG_OFF, "off", "꺼짐");
OWN_WORD(LOG_PARTITION, "partition", "파티션");
OWN_WORD(LOG_LEADER, "leader", "리더");
OWN_WORD(LOG_BEFORE, "%s, was %s", "%s 전 %s");
OWN_WORD(LOG_NO_LEADER, "none", "없음");
OWN_WORD(LOG_END, "end", "끝");
OWN_WORD(LOG_NO_READER, "nobody", "아무도 없음");
OWN_WORD(LOG_LAG_OF, "LAG of group %s", "%s 그룹의 LAG");
OWN_WORD(LOG_UNREAD, "%s of them wait for a worker that is gone",
         "읽던 워커가 사라진 파티션에 %s건");
OWN_WORD(LOG_FEW_IN_SYNC, "Only %s replicas are in sync; acks=all needs min.insync.replicas=%s",
         "ISR이 %s대뿐입니다. OK에 필요한 수: min.insync.replicas=%s");
OWN_WORD(LOG_NO_MAJORITY, "Most brokers are down: no partition can get another leader.",
         "브로커 과반수가 꺼져 있습니다. 새 리더를 뽑을 수 없습니다.");
OWN_WORD(LOG_NO_TOPIC, "There is no topic yet: replication.factor needs more brokers.",
         "아직 토픽이 없습니다. 브로커가 replication.factor보다 적습니다.");
OWN_WORD(LOG_GROUPS, "%u more groups: %s", "그룹 %u개 더: %s");
OWN_WORD(LOG_GROWS, "%s%s a second", "1초마다 %s%s");
OWN_WORD(LOG_NOTICES, "%s is away. Its group waits %s s more.",
         "%s 응답 없음. 그룹은 %s초 더 기다립니다.");
OWN_WORD(LOG_ALONE, "Nobody else is in the group: it waits until %s is back.",
         "그룹에 다른 워커가 없습니다. %s 워커를 켜야 읽습니다.");
OWN_WORD(LOG_IDLE, "%s has time. Why does it not help?",
         "%s 워커는 한가합니다. 왜 나서지 않을까요?");

#endif
