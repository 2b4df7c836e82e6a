// page/block-font generates the module.
/** The line heights are in em. They go from the widest spacing down to none. */
export const BLOCK_FONTS: {lineHeight: number, bytes: Uint8Array<ArrayBuffer>}[];
export const BLOCK_WIDTH_EM: number;
