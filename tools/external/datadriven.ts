/** A test case in the cockroachdb/datadriven format: a command with arguments, an input, and the expected output. */
export interface DataDrivenCase {
  /** The command's line number, starting at 1. */
  readonly line: number;
  readonly command: string;
  /** The arguments. `cfg=(1,2)` becomes `{ cfg: ["1", "2"] }`, and `autoleave=true` becomes `{ autoleave: ["true"] }`. */
  readonly given: Readonly<Record<string, readonly string[]>>;
  readonly input: string;
  /** The lines after `----`, up to the next blank line. */
  readonly expected: string;
}

/** Parses a file's test cases, skipping comments and blank lines between them. Throws if a command has no `----` line. */
export function parseCases(text: string): DataDrivenCase[] {
  const lines = text.split("\n");
  const cases: DataDrivenCase[] = [];
  for (let i = 0; i < lines.length; i++) {
    const head = lines[i]!.trim();
    if (head === "" || head.startsWith("#")) continue;
    const separator = lines.indexOf("----", i);
    if (separator < 0) throw new Error(`line ${i + 1}: no “----” follows this command`);
    const empty = lines.indexOf("", separator);
    const end = empty < 0 ? lines.length : empty;
    cases.push({
      line: i + 1,
      command: head.split(" ", 1)[0]!,
      given: Object.fromEntries(
        [...head.matchAll(/(\w+)=(?:\(([^)]*)\)|(\S+))/g)].map(([, name, list, word]) => [
          name!,
          (list ?? word ?? "").split(",").map((item) => item.trim()),
        ]),
      ),
      input: lines
        .slice(i + 1, separator)
        .join(" ")
        .trim(),
      expected: lines.slice(separator + 1, end).join("\n"),
    });
    i = end;
  }
  return cases;
}
