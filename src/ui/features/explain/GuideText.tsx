import { useMedia } from "../../components/use-media.ts";
import { TermLink } from "./TermLink.tsx";

const TERM = /\[([^\]]+)\]\(term:([^)]+)\)/;
const MOUSE_VERB = /\b(?:[Rr]ight-click|[Cc]lick)\b/g;
const TOUCH_VERBS: Readonly<Record<string, string>> = {
  Click: "Tap",
  click: "tap",
  "Right-click": "Long-press",
  "right-click": "long-press",
};

/** A paragraph from a lab guide, in which `[majority](term:majority)` becomes a glossary term. */
export function GuideText({ text }: { readonly text: string }) {
  const isTouch = useMedia("(pointer: coarse)");
  const worded = isTouch ? text.replaceAll(MOUSE_VERB, (verb) => TOUCH_VERBS[verb]!) : text;
  // Splitting on two capture groups yields: plain text, a term's words, its ID, plain text, and so on.
  const parts = worded.split(TERM);
  return (
    <p>
      {parts.map((part, i) => {
        if (i % 3 === 0) return part;
        return (
          i % 3 === 1 && (
            <TermLink key={parts[i + 1]} id={parts[i + 1]!}>
              {part}
            </TermLink>
          )
        );
      })}
    </p>
  );
}
