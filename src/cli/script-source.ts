import { readFileSync, statSync } from "node:fs";
import { inflateRawSync } from "node:zlib";
import { MAX_SCRIPT_LENGTH } from "../sim/script.ts";
import { tryTo, UsageError } from "./usage.ts";

/** The maximum length of a link's `run` parameter, in characters. */
const MAX_LINK_LENGTH = 64 * 1024;

/** Reads a script from a file or from a shared link (`…#/cap?run=…`). @throws UsageError */
export function readScript(source: string, maxBytes?: number): string {
  const run = /[?&]run=([^&\s]*)/.exec(source);
  if (run) return decodeRun(run[1]!);
  if (/^https?:\/\//.test(source))
    throw new UsageError("the link has no run in it; use Share in the lab to copy one that does");
  return readScriptFile(source, maxBytes);
}

/** Reads a script file. @throws UsageError if it is unreadable or too large. */
export function readScriptFile(path: string, maxBytes = MAX_SCRIPT_LENGTH): string {
  const { size } = tryTo(`read ${path}`, () => statSync(path));
  if (size > maxBytes) throw new UsageError(`${path} is ${size} bytes; the limit is ${maxBytes}`);
  return tryTo(`read ${path}`, () => readFileSync(path, "utf8"));
}

/** Decodes a link's `run` parameter, which is raw deflate in base64url. */
function decodeRun(code: string): string {
  if (code.length > MAX_LINK_LENGTH)
    throw new UsageError(
      `the link's run is ${code.length} characters long; the limit is ${MAX_LINK_LENGTH}`,
    );
  if (!/^[\w-]+$/.test(code))
    throw new UsageError("the link is damaged: its run contains invalid characters");
  try {
    return inflateRawSync(Buffer.from(code, "base64url"), {
      maxOutputLength: MAX_SCRIPT_LENGTH,
    }).toString("utf8");
  } catch {
    throw new UsageError("the link is damaged: its run can't be decompressed and may be truncated");
  }
}
