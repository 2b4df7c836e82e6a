/*
 * The readers of a Spring Boot application's configuration: systemd's environment file, the JVM's
 * options, application.yml and application.properties.  They depend on no world, and stop at the
 * first problem.
 *
 * The messages were recorded from OpenJDK 17 and Spring Boot 3.5 with Hibernate 6.6.
 */
#ifndef SIM_SERVER_APP_CONFIG_H
#define SIM_SERVER_APP_CONFIG_H

#include "sim/machine/text_file.h"
#include "sim/pool/jdbc_url.h"

#define APP_VALUE_BYTES    JDBC_URL_BYTES
#define APP_OPTIONS_BYTES  1024
#define APP_MESSAGE_BYTES  1024
#define APP_PROPERTIES_MAX 200

/* What stops a start, in the order in which a start meets it. */
enum app_problem : uint32_t {
    APP_PROBLEM_NONE,
    APP_PROBLEM_ENVIRONMENT, /* The environment file is missing. */
    APP_PROBLEM_JVM,
    APP_PROBLEM_YAML,
    APP_PROBLEM_VALUE,    /* The creation of a bean fails. */
    APP_PROBLEM_ANALYZED, /* The same, but Spring Boot prints a report instead of the exception. */
    APP_PROBLEM_UNSUPPORTED /* The real programs may accept the files, but the lab cannot. */
};

/* The settings that the lab simulates.  Unused bytes are zero, so memcmp compares two of these. */
struct app_settings {
    uint64_t heap_bytes, initial_heap_bytes;
    uint32_t collector; /* enum collector */
    uint32_t port, pool_size, inbound_threads, redis_port;
    uint32_t archives, has_dialect, unused;
    char url[APP_VALUE_BYTES], redis_host[APP_VALUE_BYTES];
};

/* A source overrides the ones before it. */
enum app_source : uint8_t {
    APP_SOURCE_YAML,
    APP_SOURCE_PROPERTIES,
    APP_SOURCE_ENVIRONMENT,
    APP_SOURCE_SYSTEM
};

struct app_property {
    uint16_t name, value;  /* Offsets in `strings`.  A YAML key's name is its whole path. */
    uint16_t line, column; /* Of a value in a file, from 1. */
    uint16_t parent;       /* The index of the YAML key above it, plus 1, or 0. */
    enum app_source source;
    bool has_value; /* False for a YAML key that has keys or items below it. */
    bool is_string; /* False if YAML reads the value as a number or a boolean. */
    bool is_used;
};

struct app_config {
    /* The caller sets these, and zeroes the rest. */
    uint64_t ram_bytes, cores;
    unsigned drivers; /* A bit for each enum sql_dialect whose driver the application has. */

    struct app_settings settings;
    char java_options[APP_OPTIONS_BYTES]; /* The words of JAVA_OPTS, each after a space. */
    /* A line for each setting without an effect in the lab: its name, and then a tab and its value
     * if it has one. */
    char ignored[TEXT_FILE_BYTES_MAX];

    enum app_problem problem;
    char message[APP_MESSAGE_BYTES]; /* The real program's lines. */
    struct error unsupported;        /* Set with APP_PROBLEM_UNSUPPORTED. */

    uint32_t property_count, strings_used;
    struct app_property properties[APP_PROPERTIES_MAX];
    char strings[2 * TEXT_FILE_BYTES_MAX];
};

/* Reads the files, each of which is NULL if it is missing.  Returns false if there is a problem.
 * So do all of the functions below that return a bool without further comment. */
bool app_config_read(struct app_config *config, const char *environment, const char *yaml,
                     const char *properties);

/* --- The stages ------------------------------------------------------------------------------- */

bool app_environment_read(struct app_config *config, const char *text);
/* Reads JAVA_OPTS, and sets the heap, the collector and the system properties. */
bool app_jvm_options_read(struct app_config *config);
bool app_yaml_read(struct app_config *config, const char *text);
bool app_properties_read(struct app_config *config, const char *text);
/* Binds the properties to the remaining settings. */
bool app_settings_bind(struct app_config *config);

/* --- config.c: what the stages share ---------------------------------------------------------- */

bool app_config_fail(struct app_config *config, enum app_problem problem, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
bool app_config_refuse(struct app_config *config, const char *setting);
bool app_config_refuse_size(struct app_config *config);
void app_config_ignore(struct app_config *config, const char *name, const char *value);

/* Returns NULL, with a problem, if a text was cut or the table is full. */
struct app_property *app_property_add(struct app_config *config, enum app_source source,
                                      const struct text *name, const struct text *value);
/* Finds the property that Spring binds to a name such as chat.inbound-threads, or returns NULL. */
const struct app_property *app_property_find(struct app_config *config, const char *name);
/* Appends the value with its ${name:default} placeholders resolved.  Returns false if one has no
 * value, in which case it stays in the text and its name is in `missing`. */
bool app_property_expand(struct app_config *config, const char *value, struct text *text,
                         struct text *missing);

#endif
