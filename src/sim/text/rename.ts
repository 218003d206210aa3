/** Replaces the node IDs in generated text with display names. */

/** Returns a text with display names in place of node IDs. */
export type Rename = (text: string) => string;

/** Matches the end of a text that leads up to a common noun: a determiner, and possibly one adjective. */
const BEFORE_NOUN =
  /(?:^|[\s(])(?:an?|the|each|every|any|another|no|this|its|their|your|per) (?:(?!(?:to|of|at|on|by|for|from|and|or|via) )[\w-]+ )?$/i;
/** Matches the end of a text that a suffix or a unit continues, as the `s` does in `it’s` and `5 s`. */
const BEFORE_SUFFIX = /(?:\w[’']|(?:^|\s)[\d.]+ )$/;
/** Matches the start of a text that can't follow the article “a,” so that an `a` before it must be a node. */
const AFTER_SUBJECT =
  /^(?:$|\S| [^\w“]| (?:and|or|to|at|in|for|from|with|can|will|did|had|\w+n’t|\w*[^\Wsu]s)\b)/;

/**
 * Creates a function that replaces whole-word IDs with their names. It leaves alone quotations, which hold script lines
 * and values, and longer tokens such as `c1.7` and `cache-aside`. An ID that is an ordinary word is replaced only where
 * it's used as a name: in `web1 asks cache`, but not in `the cache`.
 */
export function createRename(names: ReadonlyMap<string, string>): Rename {
  if (names.size === 0) return (text) => text;
  // Match names of several words as a whole, because one of the words may be an ID, as in “Main db.”
  const phrases = [...names.values()]
    .filter((name) => name.includes(" "))
    .map((name) => String.raw`${name.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`)}\b|`);
  const tokens = new RegExp(String.raw`“[^”]*”|${phrases.join("")}\w+(?:[-.#@/]\w+)*`, "g");
  return (text) =>
    text.replace(tokens, (token, at: number) => {
      // A hyphen joins the two ends of a link.
      const ids = token.split("-");
      if (!ids.every((id) => names.has(id))) return token;
      if (/^[a-z]+$/.test(token)) {
        const before = text.slice(Math.max(0, at - 40), at);
        if (BEFORE_NOUN.test(before) || (token.length === 1 && BEFORE_SUFFIX.test(before)))
          return token;
        if (token === "a" && !AFTER_SUBJECT.test(text.slice(at + 1))) return token;
      }
      return ids.map((id) => names.get(id)).join("-");
    });
}
