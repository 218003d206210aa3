/**
 * Finds the loop that an interrupted program was in. QuickJS has no line for the jump back to the top of a loop. It
 * reports the statement before the loop instead, or the end of the function if the loop comes first. This file corrects
 * that by matching brackets, which unusual code can fool, but only into pointing at another line.
 */
import type { Program, SourceLine } from "../../sim/program.ts";

/** Matches comments and strings, which are skipped, and then everything that opens or closes a loop or a function. */
const TOKEN =
  /\/\/.*|\/\*[^]*?\*\/|(["'`])(?:\\[^]|(?!\1)[^\\])*\1|(?<![.\w$])(?:for(?:\s+await)?|while|if|switch|catch)\s*\(|(?:\bdo|=>|\)(?::[^\n;={}()]*)?)\s*\{|[(){}\n]/g;
const LOOP = /^(?:for|while|do)/;

interface Loop {
  readonly first: number;
  last: number;
}

/** An open bracket. `loops` belongs to the function around it, and `loop` is set if it's a loop's head or body. */
interface Bracket {
  readonly loops: Loop[];
  readonly loop?: Loop | undefined;
  readonly isHead?: boolean;
}

/** Returns a line of the loop, or the innermost line if no function on the stack has one. */
export function endlessLoopIn(stack: readonly SourceLine[], { files }: Program): SourceLine | null {
  for (const { file, line } of stack) {
    const loops = loopsAround(files[file]!, line);
    if (loops.some(({ first, last }) => first <= line && line <= last)) return { file, line };
    const loop = loops.find(({ first }) => first > line) ?? loops[0];
    if (loop) return { file, line: loop.first };
  }
  return stack[0] ?? null;
}

/** Returns the loops of the functions that have code on a line, without those of the functions inside them. */
function loopsAround(text: string, target: number): Loop[] {
  const open: Bracket[] = [{ loops: [] }];
  const functions = new Set<Loop[]>();
  let line = 1;
  for (const { 0: token, 1: quote, index } of text.matchAll(TOKEN)) {
    if (line === target) functions.add(open.at(-1)!.loops);
    const isCode = quote === undefined && token[0] !== "/";
    const closed = isCode && /^[)}]/.test(token) && open.length > 1 ? open.pop() : undefined;
    // A body without braces can be on the line after its head.
    if (closed?.loop)
      closed.loop.last = line + (token === ")" && /[\r\n]/.test(text.charAt(index + 1)) ? 1 : 0);
    if (isCode && /[({]$/.test(token)) {
      const { loops } = open.at(-1)!;
      const loop = LOOP.test(token) ? { first: line, last: line } : closed?.loop;
      if (loop && !closed) loops.push(loop);
      const isFunction = token[0] === "=" || (closed !== undefined && !closed.isHead);
      open.push({ loops: isFunction ? [] : loops, loop, isHead: /^\w/.test(token) });
    }
    line += token.split("\n").length - 1;
  }
  return [...functions].flat().sort((a, b) => a.first - b.first);
}
