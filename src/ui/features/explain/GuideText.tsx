import { TermLink } from "./TermLink.tsx";

const TERM = /\[([^\]]+)\]\(term:([^)]+)\)/;

/** A paragraph from a lab guide, in which `[majority](term:majority)` becomes a glossary term. */
export function GuideText({ text }: { readonly text: string }) {
  // Splitting on two capture groups yields: plain text, a term's words, its ID, plain text, and so on.
  const parts = text.split(TERM);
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
