/** Recordings in the worker. This is fetched when the first one opens, and each recording is a chunk of its own. */
import { openRecording } from "../recordings/open.ts";

const shelf = import.meta.glob<string>("/src/lessons/*/recordings/*.{jsonl,txt}", {
  query: "?raw",
  import: "default",
});

/** @throws ScriptError */
export const open = (script: string) => openRecording(script, shelf);
