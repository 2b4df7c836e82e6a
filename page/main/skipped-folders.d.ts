// page/gather generates the module from lab/tools/import/common/skipped_folders.def.
/** Whether a folder of this name is skipped. Of the folders that are not listed, the hidden ones are. */
export const SKIPPED: Map<string, boolean>;
