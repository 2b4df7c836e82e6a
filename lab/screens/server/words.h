/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_SERVER_WORDS_H
#define LAB_SCREENS_SERVER_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(UNLIMITED, "unlimited", "제한 없음");
OWN_WORD(WALL_CONNECTIONS, "connections", "연결");
OWN_WORD(WALL_HEAP, "heap", "힙");
OWN_WORD(WALL_GC, "GC pauses", "GC 멈춤");
OWN_WORD(WALL_GC_TIME, "last 10 s", "지난 10초");
OWN_WORD(WALL_CPU, "CPU", "CPU");
OWN_WORD(WALL_CORES, "%u cores", "%u코어");
OWN_WORD(WALL_THREADS, "threads", "스레드");
OWN_WORD(WALL_LOOPS, "loops", "루프");
OWN_WORD(WALL_QUEUE, "queue", "대기 줄");
OWN_WORD(WALL_RAM, "RAM", "RAM");
OWN_WORD(WALL_FILES, "files", "파일");
OWN_WORD(WALL_HERE, "<- wall", "<- 벽");
OWN_WORD(HEAP_BASE, "base", "기본");
OWN_WORD(HEAP_CONNECTIONS, "connections", "연결");
OWN_WORD(HEAP_REQUESTS, "busy", "처리 중");
OWN_WORD(HEAP_GARBAGE, "garbage", "가비지");
OWN_WORD(THREADS_NOW, "What the %llu threads do now", "스레드 %llu개가 지금 하는 일");
OWN_WORD(LOOPS_NOW, "What the %llu loops do now", "루프 %llu개가 지금 하는 일");
OWN_WORD(LANE_IDLE, "idle", "쉼");
OWN_WORD(LANE_RUNS, "run", "실행");
OWN_WORD(LANE_WAITS, "wait for a call", "응답 대기");
OWN_WORD(LANE_SENDS, "wait to send", "전송 대기");
OWN_WORD(LANE_COLLECTS, "stopped by GC", "GC로 멈춤");
OWN_WORD(LANE_DEAD, "OutOfMemoryError", "OutOfMemoryError");
OWN_WORD(RATE_IN, "in", "들어옴");
OWN_WORD(RATE_OUT, "out", "나감");
OWN_WORD(RATE_LINE, "in line", "대기 중");
OWN_WORD(RATE_GROWS, "%s%s each second", "1초마다 %s%s");
OWN_WORD(FELT_BY, "wait of %s (median, last second)",
         "%s 클라이언트의 대기 시간 (지난 1초 중앙값)");
OWN_WORD(TRAFFIC_HEADING, "out, and GC (g)", "나간 것과 GC(g)");

#endif
