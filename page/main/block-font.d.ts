// page/block-font generates the module.
export const BLOCK_FONT_BYTES: Uint8Array<ArrayBuffer>;
export const BLOCK_WIDTH_EM: number;
