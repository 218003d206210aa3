/** The types of `lzma1`. The package points to its own sources for them, which don't pass our stricter checks. */
export function compress(data: Uint8Array): Uint8Array<ArrayBuffer>;
export function decompress(data: ArrayBuffer): Uint8Array<ArrayBuffer>;
