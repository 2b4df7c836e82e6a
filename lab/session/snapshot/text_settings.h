/* What look_setting() returns for a parameter whose value is a text. */
#ifndef LAB_SESSION_SNAPSHOT_TEXT_SETTINGS_H
#define LAB_SESSION_SNAPSHOT_TEXT_SETTINGS_H

enum text_setting {
    TEXT_SETTING_DEFAULT,
    TEXT_SETTING_CHANGED,
    TEXT_SETTING_EMPTIED /* It is empty, and its default is not: `save ""`. */
};

#endif
