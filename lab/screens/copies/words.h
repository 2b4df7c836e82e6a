/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_COPIES_WORDS_H
#define LAB_SCREENS_COPIES_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(WHO_BELIEVES_WHAT, "Who takes whom for the master", "누구를 마스터로 보나");
OWN_WORD(BELIEF_VOTE, "votes %s (%u)", "%s에 투표 (%u)");
OWN_WORD(BELIEF_NOW, "now", "지금");
OWN_WORD(BELIEF_ALL_AGREE, "all say %s", "모두 %s 서버를 마스터로 봅니다");
OWN_WORD(BELIEF_DIFFER, "they do not agree", "서로 다른 마스터를 봅니다");
OWN_WORD(CLUSTER_HEADING, "Where the keys are: 16,384 slots on %u masters",
         "키가 있는 곳: 슬롯 16,384개를 마스터 %u대가 나눠 맡습니다");
OWN_WORD(CLUSTER_REFUSES, "refuses requests", "요청을 거절함");
OWN_WORD(CLUSTER_COPY, "replica", "레플리카");
OWN_WORD(CLUSTER_NO_COPY, "no replica", "레플리카 없음");
OWN_WORD(CLUSTER_KEYS, "%s keys", "키 %s개");
OWN_WORD(CLUSTER_NODES, "%u nodes", "노드 %u개");
OWN_WORD(CLUSTER_WHO, "node", "노드");
OWN_WORD(CLUSTER_STATE, "cluster", "클러스터");
OWN_WORD(CLUSTER_WELL, "well", "정상");
OWN_WORD(CLUSTER_SILENT, "silent (fail?)", "응답 없음 (fail?)");
OWN_WORD(CLUSTER_FAILED, "down (fail)", "다운 (fail)");
OWN_WORD(CLUSTER_OK, "ok", "ok");
OWN_WORD(CLUSTER_FAIL, "fail: refuses all", "fail: 모두 거절");
OWN_WORD(CLUSTER_ALL_WELL, "All nodes find each other well.", "모든 노드가 서로 정상으로 봅니다.");
OWN_WORD(STREAM_HEADING, "The replicas, bytes of the stream", "레플리카, 복제 스트림 바이트");
OWN_WORD(STREAM_SCALE, "the bar begins at %s", "막대의 왼쪽 끝 %s");
OWN_WORD(STREAM_MASTER, "master", "마스터");
OWN_WORD(STREAM_NO_REPLICA, "master, no replica", "마스터, 레플리카 없음");
OWN_WORD(STREAM_SYNCING, "gets a snapshot", "스냅샷 받는 중");
OWN_WORD(STREAM_ACK, "ack %u s ago", "%u초 전 확인");
OWN_WORD(STREAM_GOES_ON, "no link; can go on", "끊김, 이어 받기 가능");
OWN_WORD(STREAM_FULL, "no link; needs it all", "끊김, 전체 동기화 필요");
OWN_WORD(STREAM_UNHEARD, "its master lost it", "마스터 목록에 없음");

#endif
