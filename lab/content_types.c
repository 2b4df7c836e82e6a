/* Lists the types of authored content: lessons, on-call incidents, drills and design briefs. */
#include "lab/app/search/terms_check.h"
#include "lab/course/brief/brief.h"
#include "lab/course/experiment/check.h"
#include "lab/course/experiment/topics.h"
#include "lab/course/faq/check.h"
#include "lab/course/incident/authoring.h"
#include "lab/course/incident/drill/drill.h"
#include "lab/course/lesson/authoring.h"

const struct authored authored[] = {{"incident", SHELF_ON_CALL, incident_is_folder, incident_check},
                                    {"drill", SHELF_ON_CALL, drill_is_folder, drill_check},
                                    {"brief", SHELF_BRIEFS, brief_is_folder, brief_check},
                                    {"lesson", SHELF_LESSONS, NULL, lesson_check},
                                    {.name = NULL}};

const struct authored_extra authored_experiment = {experiment_check_lesson, experiment_check_file,
                                                   topics_check, search_terms_check, faq_check};
