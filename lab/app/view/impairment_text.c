/* Words what hinders a running process. See problems.h. */
#include "lab/app/view/problems.h"

/* The Korean particles suit any name. */
static const struct words impairment_formats[IMPAIRMENT_COUNT] = {
    [IMPAIRMENT_DISK_FAILED] = {{"%s's disk has failed.", "%s의 디스크가 고장 났습니다."}},
    [IMPAIRMENT_DISK_FULL] = {{"%s's disk is full.", "%s의 디스크가 가득 찼습니다."}},
    [IMPAIRMENT_CRASH_LOOP] = {{"%s crashes after each start.",
                                "%s 프로세스가 기동할 때마다 크래시합니다."}},
    [IMPAIRMENT_DISK_ALARM] = {{"%s blocks publishers (disk alarm).",
                                "%s에서 발행을 차단합니다(디스크 알람)."}},
    [IMPAIRMENT_MEMORY_ALARM] = {{"%s blocks publishers (memory alarm).",
                                  "%s에서 발행을 차단합니다(메모리 알람)."}},
    [IMPAIRMENT_DROPPED_TABLE] = {{"%s's table has been dropped.", "%s의 테이블이 삭제됐습니다."}},
    [IMPAIRMENT_LONG_TRANSACTION] = {{"A long transaction holds a lock in %s.",
                                      "%s에서 긴 트랜잭션이 락을 잡고 있습니다."}},
    [IMPAIRMENT_TABLE_LOCK] = {{"A session has locked a table in %s.",
                                "%s에서 한 세션이 테이블 락을 잡고 있습니다."}},
    [IMPAIRMENT_ALTER_TABLE] = {{"ALTER TABLE holds a lock in %s.",
                                 "%s에서 ALTER TABLE이 락을 잡고 있습니다."}},
    [IMPAIRMENT_DUMP] = {{"A backup holds a lock in %s.", "%s에서 백업이 락을 잡고 있습니다."}},
    [IMPAIRMENT_WAITING_ALTER] = {{"Queries to %s queue behind a waiting ALTER TABLE.",
                                   "%s의 쿼리가 대기 중인 ALTER TABLE 뒤에 쌓입니다."}},
    [IMPAIRMENT_ABANDONED_REQUESTS] = {{"%s is still working through requests that have timed out.",
                                        "%s에서 이미 타임아웃된 요청을 뒤늦게 처리하고 있습니다."}},
    [IMPAIRMENT_CONNECTION_LIMIT] = {{"%s has reached its connection limit.",
                                      "%s의 커넥션 수가 한도에 도달했습니다."}},
    [IMPAIRMENT_SLOW_LINK] = {{"The network to %s is slow.", "%s 쪽 네트워크가 느립니다."}},
    [IMPAIRMENT_DEAD_CONNECTIONS] = {{"%s waits on dead database connections.",
                                      "%s에서 이미 끊긴 DB 커넥션의 응답을 기다립니다."}},
    [IMPAIRMENT_INJECTED_ERRORS] = {{"%s returns errors.", "%s에서 에러를 반환합니다."}},
    [IMPAIRMENT_INJECTED_DELAYS] = {{"%s delays its responses.", "%s에서 응답을 지연시킵니다."}},
    [IMPAIRMENT_STANDBY_WAIT] = {{"%s's commits wait for a replica.",
                                  "%s의 커밋이 레플리카를 기다립니다."}},
    [IMPAIRMENT_CPU_CONTENTION] = {{"Another process competes for %s's CPU.",
                                    "다른 프로세스가 %s의 CPU를 점유하고 있습니다."}},
    [IMPAIRMENT_DISK_CONTENTION] = {{"Another process competes for %s's disk.",
                                     "다른 프로세스가 %s의 디스크를 점유하고 있습니다."}},
    [IMPAIRMENT_GC] = {{"%s spends much of its time in GC.", "%s에서 GC에 많은 시간을 씁니다."}},
    [IMPAIRMENT_CPU] = {{"%s's CPU is saturated.", "%s의 CPU가 포화 상태입니다."}},
    [IMPAIRMENT_HIGH_CPU] = {{"%s's CPU is nearly saturated.", "%s의 CPU가 포화에 가깝습니다."}},
    [IMPAIRMENT_SINGLE_THREAD] = {{"%s's single thread is saturated.",
                                   "%s의 싱글 스레드가 포화 상태입니다."}},
    [IMPAIRMENT_NETWORK] = {{"%s's network is saturated.", "%s의 네트워크가 포화 상태입니다."}},
    [IMPAIRMENT_DISK_IO] = {{"%s's writes wait for its disk.", "%s의 쓰기가 디스크를 기다립니다."}},
    [IMPAIRMENT_ROW_LOCKS] = {{"Transactions in %s wait for each other's locks.",
                               "%s에서 트랜잭션들이 서로의 락을 기다립니다."}}};

const char *problems_describe_impairment(struct frame_context *frame, const char *name,
                                         enum impairment impairment)
{
    const char *format = impairment_formats[impairment].in[frame->model->language];
    return problems_capitalize(frame, frame_context_print(frame, format, name));
}
