/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_ROOM_WORDS_H
#define LAB_SCREENS_ROOM_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(ROOM_HEADING, "room %u of %u: %llu sent a message. Who got it, and when?",
         "방 %u / %u: %llu번이 메시지를 보냈습니다. 누가 언제 받았나요?");
OWN_WORD(ROOM_SILENT, "room %u of %u: nobody has sent a message yet",
         "방 %u / %u: 아직 아무도 메시지를 보내지 않았습니다");
OWN_WORD(ROOM_AT, "at %s: %u", "%s 서버에 %u명");
OWN_WORD(ROOM_NOWHERE, "no connection: %u", "연결 없이 %u명");
OWN_WORD(ROOM_GOT, "got it", "받은 사람");
OWN_WORD(ROOM_SENDS, "sends", "보냄");
OWN_WORD(ROOM_YET, "not yet", "아직");
OWN_WORD(ROOM_NEVER, "never", "못 받음");
OWN_WORD(ROOM_NO_BUS, "no bus", "버스 없음");
OWN_WORD(ROOM_NO_SUBSCRIBER, "not joined", "구독 없음");
OWN_WORD(ROOM_SUBSCRIBER_CUT, "cut off", "구독 끊김");
OWN_WORD(ROOM_UNPUBLISHED, "not published", "발행 못 함");
OWN_WORD(ROOM_PUBLISHED, "%s answered PUBLISH with %u, the number of subscribers",
         "%s의 PUBLISH 응답: %u (받은 구독자 수)");
OWN_WORD(ROOM_MORE, "%u got it by %s", "%u명 받음 %s까지");
OWN_WORD(ROOM_MORE_UNTIMED, "%u got it", "%u명 받음");
OWN_WORD(ROOM_EARLIER, "before", "이전 메시지");

#endif
