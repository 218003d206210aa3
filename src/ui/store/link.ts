/**
 * Encodes a run's script for a URL, with deflate and base64url. Links are untrusted, so decoding limits both the
 * compressed size and the decompressed size.
 */

/** The longest `run=` value that is accepted, in characters. */
export const MAX_LINK = 64 * 1024;
/** The largest decompressed script that is accepted, in bytes. */
export const MAX_TEXT = 256 * 1024;

/** Explains to the user why a link can't be opened. */
export class LinkError extends Error {
  override readonly name = "LinkError";
}

/** Compresses and encodes a text for a link's `run=` parameter. */
export async function pack(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  let binary = "";
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
}

/** Returns whether a text and its packed form are both within the limits that {@link unpack} enforces. */
export function fitsLink(text: string, packed: string): boolean {
  return packed.length <= MAX_LINK && new Blob([text]).size <= MAX_TEXT;
}

/**
 * Decodes the output of {@link pack}.
 *
 * @throws LinkError if the link is damaged or too large.
 */
export async function unpack(packed: string): Promise<string> {
  if (packed.length > MAX_LINK) {
    throw new LinkError("This link is too long to be a Netsplit link.");
  }
  if (packed === "" || !/^[\w-]+$/.test(packed)) throw damaged();
  const bytes = bytesOf(packed);
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
  const reader = stream.getReader() as ReadableStreamDefaultReader<Uint8Array>;
  const decoder = new TextDecoder("utf-8", { fatal: true });
  let text = "";
  let size = 0;
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) break;
      size += value.byteLength;
      if (size > MAX_TEXT) break;
      text += decoder.decode(value, { stream: true });
    }
    if (size <= MAX_TEXT) return text + decoder.decode();
  } catch {
    throw damaged();
  }
  // Stop decompressing. An error from canceling doesn't matter at this point.
  reader.cancel().catch(() => undefined);
  throw new LinkError("The run in this link is too large to open.");
}

function bytesOf(packed: string): Uint8Array<ArrayBuffer> {
  try {
    const binary = atob(packed.replaceAll("-", "+").replaceAll("_", "/"));
    return Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
  } catch {
    throw damaged();
  }
}

function damaged(): LinkError {
  return new LinkError("This link is damaged or incomplete, so its run can’t be opened.");
}
