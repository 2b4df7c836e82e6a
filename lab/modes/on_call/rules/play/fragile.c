/* Lists the fragile settings and their remarks. See fragile.h. */
#include "lab/modes/on_call/rules/play/fragile.h"

#include <string.h>

#include "lab/judge/cheats/cheats.h"

static bool fragile_lacks_health_checks(const struct world *world, uint32_t id)
{
    return !parameter_by_name(world, id, "check") && !parameter_by_name(world, id, "max_fails");
}

static bool fragile_has_unsaved_setting(const struct world *world, uint32_t id)
{
    const struct kind *kind = component_kind(world, id);
    for (unsigned i = 0; component_at(world, id)->up && i < kind->parameter_count; i++)
        if (kind->parameters[i].running && strcmp(setting_read_running(world, id, i).text,
                                                  setting_read_configured(world, id, i).text) != 0)
            return true;
    return false;
}

static bool fragile_has_quorum_of_one(const struct world *world, uint32_t id)
{
    return parameter_by_name(world, id, "quorum") == 1;
}

static const struct {
    enum kind_id kind;
    bool (*applies)(const struct world *world, uint32_t id);
    const char *text[LANGUAGES];
} fragile_remarks[] = {
    {KIND_BALANCER,
     fragile_lacks_health_checks,
     {"Health checks are still off, so the load balancer will keep sending requests to a dead "
      "server.",
      "헬스 체크가 꺼져 있어 로드 밸런서가 다운된 서버에도 계속 요청을 보냅니다."}},
    {KIND_STORE,
     fragile_has_unsaved_setting,
     {"Your change to Redis was not saved with CONFIG REWRITE, so the next restart will undo it.",
      "Redis 설정을 CONFIG REWRITE로 저장하지 않아 재시작하면 원래대로 돌아갑니다."}},
    {KIND_SENTINEL,
     fragile_has_quorum_of_one,
     {"The quorum is still 1, so one Sentinel with a bad connection can start a needless failover.",
      "쿼럼이 1이므로 Sentinel 한 대의 네트워크만 불안정해도 불필요한 페일오버가 시작될 수 "
      "있습니다."}}};

unsigned fragile_find(const struct world *world)
{
    unsigned remarks = 0;
    for (size_t i = 0; i < sizeof fragile_remarks / sizeof *fragile_remarks; i++)
        for (uint32_t id = 0; (id = component_next(world, id, fragile_remarks[i].kind)) != 0;)
            if (fragile_remarks[i].applies(world, id))
                remarks |= 1u << i;
    return remarks;
}

void fragile_append_remarks(struct text *to, unsigned remarks, enum language language)
{
    for (size_t i = 0; i < sizeof fragile_remarks / sizeof *fragile_remarks; i++)
        if (remarks >> i & 1) {
            text_add_char(to, ' ');
            text_add(to, fragile_remarks[i].text[language]);
        }
}
