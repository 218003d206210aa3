/** Opens recordings in the worker. This module and each recording are separate chunks, loaded on demand. */
import { openRecording } from "../recordings/open.ts";

const loaders = import.meta.glob<string>("/src/lessons/*/recordings/*.{jsonl,txt}", {
  query: "?raw",
  import: "default",
});

/** @throws ScriptError */
export const open = (script: string) => openRecording(script, loaders);
