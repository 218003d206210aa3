/**
 * Lets authors write deep links into a run as plain, unencoded scripts:
 *
 *     [two leaders](open:seed 1; at 5s partition n1 n2 | n3 n4 n5; until 9s)
 *
 * CommonMark ends a link's destination at the first space, so this plugin percent-encodes every `](open:…)` outside
 * code before the text is compiled. Wrapping the destination in `<…>` wouldn't be enough, because scripts can contain
 * `>` (one-way links) and `|` (partitions), which would end the link or a table cell.
 */
import type { Plugin } from "vite";

/** Matches a fenced block or an inline code span (both are left unchanged), or an `open:` link. */
const CODE_OR_LINK =
  /^[ \t>]*(`{3,}|~{3,})[^\n]*\n[\s\S]*?(?:^[ \t>]*\1[`~]*[ \t]*$|(?![\s\S]))|(?<!`)(`+)(?!`)(?:(?!\n[ \t]*\n)[\s\S])*?(?<!`)\2(?!`)|\]\(open:([^)]*)\)/gm;

/** Matches the characters to encode. Existing escapes aren't encoded twice, so `%20` stays `%20`. */
const NEEDS_ENCODING = /[^\w%.~-]|%(?![0-9a-f]{2})/giu;

export function encodeDeepLinks(text: string): string {
  return text.replace(CODE_OR_LINK, (match, _fence, _ticks, script?: string) => {
    if (script === undefined) return match;
    const oneLine = script.trim().replace(/\s+/g, " ");
    return `](open:${oneLine.replace(NEEDS_ENCODING, encodeURIComponent)})`;
  });
}

export function deepLinks(): Plugin {
  return {
    name: "netsplit:deep-links",
    enforce: "pre",
    transform: {
      filter: { id: /\.mdx$/ },
      handler: (text) => ({ code: encodeDeepLinks(text), map: null }),
    },
  };
}
