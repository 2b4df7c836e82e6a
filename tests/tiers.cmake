# Labels each test with its subject, and chooses the first tier by these labels.
# In the build of ./play, ./check runs the tests with the label `first`, and `./check ci` runs the other `large` ones.
# With the sanitizers, `./check ci` runs every test that is not `large`.

# A wrong result in these subjects misleads a learner, so their tests are in the first tier whatever they cost.
set(CORE_LABELS "ledger|persistence|failover|tcp|chat|topic|drill")
# The first tier has only the `smoke` tests of these.
set(SECONDARY_LABELS "import|review|serve|lua|analysis|building|exhaustive|costly")
# Every other test of these kinds is in the first tier, so a new test needs no entry here.
set(FIRST_KINDS "unit|trace|truth|world|lesson")

get_property(ALL_TESTS DIRECTORY PROPERTY TESTS)

# label_tests(LABEL [IN folder...] [NAMED pattern...]): the folders are below unit/, and a pattern matches a whole name,
# with or without `test_`.
function(label_tests label)
  cmake_parse_arguments(PARSE_ARGV 1 given "" "" "IN;NAMED")
  foreach(folder IN LISTS given_IN)
    set(names ${UNIT_TESTS})
    list(FILTER names INCLUDE REGEX "/unit/${folder}/")
    if(NOT IS_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/unit/${folder})
      message(FATAL_ERROR "There is no folder unit/${folder}, which has the label ${label}.")
    endif()
    list(TRANSFORM names REPLACE "^.*/(.*)\\.c$" "\\1")
    set_property(TEST ${names} APPEND PROPERTY LABELS ${label})
  endforeach()
  foreach(pattern IN LISTS given_NAMED)
    set(names ${ALL_TESTS})
    list(FILTER names INCLUDE REGEX "^(test_)?(${pattern})$")
    # Otherwise, a renamed test would silently change its tier.
    if(NOT names)
      message(FATAL_ERROR "No test matches '${pattern}', which has the label ${label}.")
    endif()
    set_property(TEST ${names} APPEND PROPERTY LABELS ${label})
  endforeach()
endfunction()

label_tests(ledger IN sim/ledger NAMED at_risk repeated_losses "invariants.*" random_worlds "world_.*(ledger|lost).*")
label_tests(persistence IN sim/redis/persistence NAMED persistence append_only everysec real_files "(world|truth)_.*(aof|rdb).*")
label_tests(failover IN sim/redis/replication sim/sentinel NAMED failover_random "(world|truth)_.*(repl-|replica|sentinel|failover).*")
label_tests(tcp NAMED "tcp.*" "net_truth_.*" "(truth_net|world_tcp).*")
label_tests(chat IN sim/server/chat NAMED chat_example chat_cards chat_outcomes_random chat_history websocket bus_random "truth_ws.*" "world_(chat|bus|websocket).*")
# An experiment's test plays its tours, and checks the tables and claims of its answers.
string(JOIN "|" TOPIC_NAMES ${TOPIC_EXPERIMENTS} ${STORY_EXPERIMENTS})
label_tests(topic NAMED "experiment_(${TOPIC_NAMES})" topics story captions named_causes repairs tradeoffs random_states
            "explore_(fixes|live)")
label_tests(drill NAMED "drill.*")

# The main path also leads through these subjects, so only their `exhaustive` and `costly` tests are left out.
label_tests(meeting NAMED "meeting.*" share_text relevance)
label_tests(design NAMED "brief.*" "app_(design|levels)" design_menus "level_.*" path_brief)
label_tests(on-call NAMED "incident.*" "diagnosis.*" "(app_)?on_?call.*" "verdicts.*")

label_tests(import IN lab/tools/import NAMED project_screen)
label_tests(review IN lab/tools/review NAMED "review.*" ranking)
label_tests(serve IN lab/tools/serve NAMED "external_.*")
label_tests(lua IN lab/lua)
label_tests(analysis IN lab/tools/limit lab/tools/spof lab/tools/sweep NAMED app_twins spof_pairs)
label_tests(building IN lab/world_edit NAMED app_building mitigation_menu chat_menu menu_rows)
label_tests(smoke NAMED import test_serve sweep capacity_limits limit_progress "incident_01-.*")
# These are short, and each checks many rules of the importer or the review.
label_tests(smoke NAMED "import_(files|redis|spring)" "review_(facts|properties|server)")

# These repeat a check for every lesson, screen size or seed, where the first tier has examples.
label_tests(exhaustive NAMED every_lesson fix_lessons fix_shortcuts_all lesson_check why numbers question_layout "paused_.*_figures" picture_modes
            doubled_blanks nothing_cut "(explore|map|level)_sizes" explore_keys app_key_line app_plain inner_screens home_experiments
            live_servers redis_pictures progress_lab search search_own symptoms links long_work large_files user_mistakes world_comments
            topic_stories live_layout screen_chrome resume_all
            level_variations questions_sweep "race_(verdicts|safe_holds)" lettuce_random cluster_faults error_handler caller_target_pairs)

# These are the slower tests outside the core, and would double the time of the first tier. A core label takes precedence.
label_tests(costly NAMED "^experiment_.*" answers_page measured_page belief_runs answer_size fix_stories path questions "(stepper|explore)_random"
            "explore_(command|pictures|packets)" locking_races stepper_keys race_lessons)
label_tests(costly NAMED link_notices released "released_(lessons|scripts)" author_views map_questions plain_lesson_input command_line content_paths shell
            warnings open_by_name mistakes "user_(files|text)" "progress_(command|text)" escaping variants random_time failed_saves run impact_report)
label_tests(costly NAMED app "app_(screens|chat|live_steps|keys|newcomer|map|lesson|hidden|large|paste|flow|slow|rooms|menus)" status_bar
            command_response mechanism_pictures stored_chat fix fix_progress guess_screen at_work "sandbox(_view|_diagram|_list|_figures|_phone)?" home
            lesson_annotations browser_back phone code_view chapters "live_(databases|queues|storm|pictures|push|fan_out)" clicks
            chrome embed file_editor)
label_tests(costly NAMED "meeting(_(answers|explore|kept|live|numbers|questions|rounds|summary|topics))?" share_text app_design design_menus
            level_designs incident_check "diagnosis_(screen|verdicts)" "oncall(_closed)?" app_on_call on_call_group "verdicts(_incidents)?")
label_tests(costly NAMED "(sql|sql_replicas|calls|messages)_random" quorum_limits kafka_broker cluster pipeline redis_steps
            "truth_queue.kafka.(order|group).1" truth_cures.storm truth_sql_anomalies "world_(waiting-room|load-time-formats)"
            "lesson_..-(second-server|cache-dies|retry-storm|stale-cache|n-plus-one|unique-ids|news-feed)")

# Each of these targets builds the programs of one part of the tests.
add_custom_target(first_tests)
add_custom_target(large_tests)
add_custom_target(small_tests)
add_dependencies(first_tests ${GOLDEN_SCREEN_TESTS})
add_dependencies(large_tests test_messages_random ${LONG_SCREEN_TESTS})
add_dependencies(small_tests screen_tests)
foreach(name IN LISTS ALL_TESTS)
  get_test_property(${name} LABELS labels)
  if("all" IN_LIST labels)
    continue()
  endif()
  set(targets)
  if(";${labels};" MATCHES ";(${CORE_LABELS}|smoke);" OR
     (";${labels};" MATCHES ";(${FIRST_KINDS});" AND NOT ";${labels};" MATCHES ";(${SECONDARY_LABELS});"))
    set_property(TEST ${name} APPEND PROPERTY LABELS first)
    set(targets first_tests)
  elseif("large" IN_LIST labels)
    set(targets large_tests)
  endif()
  if(NOT "large" IN_LIST labels)
    list(APPEND targets small_tests)
  endif()
  if(TARGET ${name})
    foreach(target IN LISTS targets)
      add_dependencies(${target} ${name})
    endforeach()
  endif()
endforeach()

# Most of these take milliseconds, and together they catch most mistakes in the simulator.
label_tests(quick IN sim NAMED "(world_|truth_|trace-).*")
# .ci/run gives the tests with the label `background` only idle CPU time, so they must not depend on a real clock.
set(BACKGROUND_KINDS "unit|truth|world|lesson|incident|brief")
set(CLOCKED_LABELS "serve|analysis|lua")

# In the first tier, each timeout is about twenty times the CPU time of its slowest test, which leaves room for a busy machine.
foreach(name IN LISTS ALL_TESTS)
  get_test_property(${name} LABELS labels)
  if("all" IN_LIST labels OR COVERAGE OR (SANITIZE AND "large" IN_LIST labels))
    set_tests_properties(${name} PROPERTIES TIMEOUT 3600)
  elseif(SANITIZE)
    set_tests_properties(${name} PROPERTIES TIMEOUT ${PATIENCE})
  elseif("first" IN_LIST labels AND "quick" IN_LIST labels)
    # ctest starts with the highest cost. The long tests of the topics come second, so that no core is idle at the end.
    set_tests_properties(${name} PROPERTIES TIMEOUT 120 COST 2000)
  elseif("topic" IN_LIST labels)
    set_tests_properties(${name} PROPERTIES TIMEOUT 600 COST 1000)
  elseif("first" IN_LIST labels)
    set_tests_properties(${name} PROPERTIES TIMEOUT 300)
  elseif("large" IN_LIST labels AND ";${labels};" MATCHES ";(${BACKGROUND_KINDS});" AND NOT ";${labels};" MATCHES ";(${CLOCKED_LABELS});")
    # Such a test may wait long for a core, so ./check also limits its CPU time.
    set_property(TEST ${name} APPEND PROPERTY LABELS background)
    set_tests_properties(${name} PROPERTIES TIMEOUT 1800)
  endif()
endforeach()

# This test runs every example of the manual, so it starts first and gets more time.
set_tests_properties(manual PROPERTIES TIMEOUT 1800 COST 1000)
