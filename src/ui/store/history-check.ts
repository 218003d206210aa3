import { createStore, type StoreApi } from "zustand/vanilla";
import type {
  Consistency,
  CheckerReply,
  ParseOptions,
  Rejection,
  Result,
  LatticeResult,
  ParsedHistoryInfo,
} from "../../worker/messages/checking.ts";
import { Checker } from "./run-checker.ts";
import type { WorkerLike } from "./port.ts";

/** The size limit for a history file, in bytes. */
const MAX_FILE_BYTES = 50 * 1_000 * 1_000;
/**
 * The longest text to show in the text field, in characters. Longer text is kept but hidden, because it slows down the
 * browser.
 */
const MAX_SHOWN_LENGTH = 300_000;
/** How long to wait after the last keystroke before parsing the text, in wall ms. */
const DEBOUNCE_DELAY = 250;

/** The state of the consistency checker page: the user's history and the results of checking it. */
export interface HistoryCheckState {
  readonly text: string;
  /** The name of the file that the text came from, or null if it wasn't a file. */
  readonly name: string | null;
  /** How the text was parsed. Null if it isn't a valid history or is still being parsed. */
  readonly parsed: ParsedHistoryInfo | null;
  /** The parse options that the user chose. */
  readonly parseOptions: ParseOptions;
  /** The consistency model to check against, or null for the default. */
  readonly question: Consistency | null;
  readonly rejection: Rejection | null;
  /**
   * What the checker is doing, or null if it is idle. `comparing` means that the main verdict is ready and the other
   * consistency models are being checked.
   */
  readonly busy: "reading" | "checking" | "comparing" | null;
  /**
   * The checker's progress. At best, it has put `placed` operations in a valid order so far, out of a total of `of`.
   */
  readonly progress: { readonly placed: number; readonly of: number } | null;
  readonly result: Result | null;
  readonly lattice: readonly LatticeResult[] | null;
  /** Whether the user stopped the check. */
  readonly stopped: boolean;
}

const UNCHECKED = {
  rejection: null,
  busy: null,
  progress: null,
  result: null,
  lattice: null,
  stopped: false,
} as const;

const EMPTY: HistoryCheckState = {
  text: "",
  name: null,
  parsed: null,
  parseOptions: {},
  question: null,
  ...UNCHECKED,
};

/** Drives the consistency checker page, which checks the user's own histories. The data never leaves the browser. */
export class HistoryCheck {
  readonly state: StoreApi<HistoryCheckState> = createStore<HistoryCheckState>(() => EMPTY);
  readonly #checker: Checker;
  #timer: ReturnType<typeof setTimeout> | null = null;

  constructor(makeChecker: () => WorkerLike) {
    this.#checker = new Checker(makeChecker);
  }

  /**
   * Sets the history's text after the user types, pastes, or picks an example. The text is parsed once the user stops
   * typing.
   */
  write(text: string, name: string | null = null): void {
    this.#cancel();
    this.state.setState({ ...EMPTY, text, name });
    if (text.trim() === "") return;
    this.state.setState({ busy: "reading" });
    this.#timer = setTimeout(() => this.#read(), DEBOUNCE_DELAY);
  }

  /** Reads a file, which may be gzipped. If the file is too large, shows an error and keeps the current text. */
  async open(file: File): Promise<void> {
    if (file.size > MAX_FILE_BYTES) {
      const size = `${Math.ceil(file.size / 1_000_000)} MB`;
      const sentence = `${file.name} is ${size}, which is over the ${MAX_FILE_BYTES / 1_000_000} MB limit for histories.`;
      this.state.setState({ rejection: { line: 0, sentence } });
      return;
    }
    try {
      const text = await readText(file);
      if (text !== null) return this.write(text, file.name);
      const sentence = `${file.name} is over the ${MAX_FILE_BYTES / 1_000_000} MB limit when decompressed.`;
      this.state.setState({ rejection: { line: 0, sentence } });
    } catch {
      this.state.setState({ rejection: { line: 0, sentence: `Couldn’t read ${file.name}.` } });
    }
  }

  /**
   * Changes the parse options and parses the text again. If the initial value changed, parsing waits until the next
   * check, because the user may still be typing that value.
   */
  choose(choice: ParseOptions): void {
    const { parseOptions, question, busy } = this.state.getState();
    this.#cancel();
    this.state.setState({
      ...UNCHECKED,
      parseOptions: { ...parseOptions, ...choice },
      question: choice.model === undefined ? question : null,
    });
    if (choice.initial === undefined || busy === "reading") this.#read();
  }

  /** Repeats the check with the parse options that the verdict suggested. */
  follow(suggested: ParseOptions): void {
    this.state.setState(({ parseOptions }) => ({
      parseOptions: { ...parseOptions, ...suggested },
    }));
    this.check();
  }

  chooseQuestion(question: Consistency): void {
    this.#cancel();
    this.state.setState({ question, ...UNCHECKED });
  }

  check(): void {
    this.#cancel();
    const { text, parseOptions, question } = this.state.getState();
    this.state.setState({ ...UNCHECKED, busy: "checking" });
    this.#checker.request({ type: "check", text, parseOptions, consistency: question }, (reply) =>
      this.#receive(reply),
    );
  }

  /** Stops the check and keeps the results so far. */
  stop(): void {
    const { busy } = this.state.getState();
    if (busy === null) return;
    this.#cancel();
    this.state.setState({ busy: null, progress: null, stopped: busy !== "reading" });
  }

  /** Cancels any pending work and terminates the worker. */
  close(): void {
    this.#cancel();
  }

  #cancel(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    this.#checker.stop();
  }

  #read(): void {
    const { text, parseOptions } = this.state.getState();
    this.state.setState({ busy: "reading" });
    this.#checker.request({ type: "read", text, parseOptions }, (reply) => this.#receive(reply));
  }

  #receive(reply: CheckerReply): void {
    switch (reply.type) {
      case "read":
        return this.state.setState({ parsed: reply, rejection: null, busy: null });
      case "progress":
        return this.state.setState({ progress: { placed: reply.placed, of: reply.of } });
      case "verdict":
        return this.state.setState({ result: reply, progress: null, busy: "comparing" });
      case "lattice":
        return this.state.setState(({ result }) => ({
          lattice: reply.lattice,
          result: result && { ...result, excerpt: reply.excerpt },
          busy: null,
        }));
      case "refused":
        return this.state.setState({ rejection: reply, busy: null, progress: null });
      case "status":
        return;
      default:
        reply satisfies never;
    }
  }
}

/** Reads a file as text, decompressing it if it is gzipped. Returns null if the decompressed text is too large. */
async function readText(file: File): Promise<string | null> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  if (first !== 0x1f || second !== 0x8b) return file.text();
  const reader = file
    .stream()
    .pipeThrough(new DecompressionStream("gzip"))
    .pipeThrough(new TextDecoderStream())
    .getReader();
  let text = "";
  while (text.length <= MAX_FILE_BYTES) {
    const { done, value } = await reader.read();
    if (done) return text;
    text += value;
  }
  await reader.cancel();
  return null;
}

/** Returns whether a text is short enough to show in the text field. */
export function isShowable(text: string): boolean {
  return text.length <= MAX_SHOWN_LENGTH;
}
