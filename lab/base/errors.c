/* Defines the lab's error codes from errors.def. */
#include "lab/base/errors.h"

/* Translations of strerror() texts, which the lab passes as arguments and which are always in
 * English. */
static const struct error_term system_terms[] = {
    {"No such file or directory", {{"no such file or directory", "파일이나 폴더가 없습니다"}}},
    {"Permission denied", {{"permission denied", "권한이 없습니다"}}},
    {"Is a directory", {{"it is a directory", "폴더입니다"}}},
    {"Not a directory", {{"not a directory", "경로에 폴더가 아닌 항목이 있습니다"}}},
    {"No space left on device", {{"the disk is full", "디스크가 가득 찼습니다"}}},
    {"Read-only file system", {{"read-only file system", "읽기 전용 파일 시스템입니다"}}},
    {"Input/output error", {{"I/O error", "입출력 오류입니다"}}},
    {"Broken pipe", {{"broken pipe", "파이프가 닫혔습니다"}}},
    {"File name too long", {{"the name is too long", "이름이 너무 깁니다"}}},
    {"Connection timed out",
     {{"no process is writing to this pipe", "이 파이프에 쓰는 프로그램이 없습니다"}}},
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
