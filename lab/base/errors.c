/* The messages of the lab's errors. */
#include "lab/base/errors.h"

/* The lab passes strerror() as an argument, which is always English. */
static const struct error_term system_terms[] = {
    {"No such file or directory", {{"there is no such file", "그런 파일이 없습니다"}}},
    {"Permission denied", {{"permission denied", "권한이 없습니다"}}},
    {"Is a directory", {{"this is a folder", "폴더입니다"}}},
    {"Not a directory", {{"a part of the path is no folder", "경로 중간이 폴더가 아닙니다"}}},
    {"No space left on device", {{"the disk is full", "디스크가 가득 찼습니다"}}},
    {"Read-only file system", {{"the disk is read-only", "읽기 전용 디스크입니다"}}},
    {"Input/output error", {{"the disk reports an error", "디스크 오류입니다"}}},
    {"Broken pipe", {{"whoever read it has left", "읽던 쪽이 닫혔습니다"}}},
    {"File name too long", {{"the name is too long", "이름이 너무 깁니다"}}},
    {"Connection timed out",
     {{"nobody writes into this pipe", "이 파이프에 쓰는 프로그램이 없습니다"}}},
    {0}};

#define ERROR(id, en, ko) const struct error_code ERROR_##id[1] = {{{{en, ko}}, NULL, 0}};
#define ERROR_WITH_TERMS(id, mask, en, ko)                                                         \
    const struct error_code ERROR_##id[1] = {{{{en, ko}}, system_terms, mask}};
#include "lab/base/errors.def"
#undef ERROR_WITH_TERMS
#undef ERROR

const struct error_code *const lab_errors[] = {
#define ERROR(id, en, ko)                  ERROR_##id,
#define ERROR_WITH_TERMS(id, mask, en, ko) ERROR_##id,
#include "lab/base/errors.def"
#undef ERROR_WITH_TERMS
#undef ERROR
    NULL};
