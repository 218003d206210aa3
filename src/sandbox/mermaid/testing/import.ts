/** Runs imports through the real Mermaid in Node. */
import purify from "dompurify";
import mermaid from "mermaid";
import type { Design } from "../../design/design.ts";
import { DiagramError, type Diagram } from "../diagram.ts";
import { interpret, type Reading } from "../interpret.ts";
import { parseDiagram } from "../parse.ts";

// DOMPurify needs a DOM. Without it, labels reach the importer with all of their markup, which is the harder case.
Object.assign(purify, { sanitize: (text: string) => text, addHook: () => {} });

export function parse(text: string): Promise<Diagram> {
  return parseDiagram(text, mermaid);
}

/** Imports a diagram. @throws DiagramError if it's refused or makes no design. */
export async function read(
  text: string,
  corrections: Readonly<Record<string, string>> = {},
): Promise<Reading & { readonly design: Design }> {
  const reading = interpret(await parse(text), new Map(Object.entries(corrections)));
  if (reading.result instanceof DiagramError) throw reading.result;
  return { ...reading, design: reading.result };
}
