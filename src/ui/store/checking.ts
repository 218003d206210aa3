import { createStore, type StoreApi } from "zustand/vanilla";
import type {
  Consistency,
  CheckerReply,
  ParseOptions,
  Rejection,
  Result,
  LatticeResult,
  Understood,
} from "../../worker/messages/checking.ts";
import { Checker } from "./run-checker.ts";
import type { WorkerLike } from "./port.ts";

/** Larger files are not read, in bytes. */
const LARGEST = 50 * 1_000 * 1_000;
/** A longer text is kept, but not shown in a field: browsers are slow with it. In characters. */
const SHOWABLE = 300_000;
/** Typing may pause so long before what is typed is looked at, in wall ms. */
const PAUSE = 250;

/** A history from elsewhere and what is said of it. */
export interface Checking {
  readonly text: string;
  /** The file that it came from. */
  readonly name: string | null;
  /** What the text was taken for; null when it is none, or while it is being read. */
  readonly understood: Understood | null;
  /** What was chosen by hand. */
  readonly reading: ParseOptions;
  /** Null for the usual one. */
  readonly question: Consistency | null;
  readonly refusal: Rejection | null;
  /** `comparing`: the verdict is there, all else that can be asked is being asked. */
  readonly busy: "reading" | "judging" | "comparing" | null;
  /** How many operations were placed at most, of how many. */
  readonly progress: { readonly placed: number; readonly of: number } | null;
  readonly result: Result | null;
  readonly lattice: readonly LatticeResult[] | null;
  /** Whether the judging was ended by hand. */
  readonly stopped: boolean;
}

const UNJUDGED = {
  refusal: null,
  busy: null,
  progress: null,
  result: null,
  lattice: null,
  stopped: false,
} as const;

const EMPTY: Checking = {
  text: "",
  name: null,
  understood: null,
  reading: {},
  question: null,
  ...UNJUDGED,
};

/** The page on which histories from elsewhere are judged. Nothing of them leaves it. */
export class HistoryCheck {
  readonly state: StoreApi<Checking> = createStore<Checking>(() => EMPTY);
  readonly #checker: Checker;
  #timer: ReturnType<typeof setTimeout> | null = null;

  constructor(makeChecker: () => WorkerLike) {
    this.#checker = new Checker(makeChecker);
  }

  /** Another text: typed, pasted or an example. It is read when the hand rests. */
  write(text: string, name: string | null = null): void {
    this.#forget();
    this.state.setState({ ...EMPTY, text, name });
    if (text.trim() === "") return;
    this.state.setState({ busy: "reading" });
    this.#timer = setTimeout(() => this.#read(), PAUSE);
  }

  /** Reads a file, also a gzipped one; one that is too large leaves everything as it is, but for a sentence. */
  async open(file: File): Promise<void> {
    if (file.size > LARGEST) {
      const size = `${Math.ceil(file.size / 1_000_000)} MB`;
      const sentence = `${file.name} is ${size}, which is over the ${LARGEST / 1_000_000} MB limit for histories.`;
      this.state.setState({ refusal: { line: 0, sentence } });
      return;
    }
    try {
      const text = await textOf(file);
      if (text !== null) return this.write(text, file.name);
      const sentence = `${file.name} is over the ${LARGEST / 1_000_000} MB limit when decompressed.`;
      this.state.setState({ refusal: { line: 0, sentence } });
    } catch {
      this.state.setState({ refusal: { line: 0, sentence: `Couldn’t read ${file.name}.` } });
    }
  }

  /** Reads the same text in another way. An initial value may be half typed: it is read with the next check. */
  choose(choice: ParseOptions): void {
    const { reading, question, busy } = this.state.getState();
    this.#forget();
    this.state.setState({
      ...UNJUDGED,
      reading: { ...reading, ...choice },
      question: choice.model === undefined ? question : null,
    });
    if (choice.initial === undefined || busy === "reading") this.#read();
  }

  /** Asks the same question again, reading the text as the verdict suggests. */
  follow(suggested: ParseOptions): void {
    this.state.setState(({ reading }) => ({ reading: { ...reading, ...suggested } }));
    this.check();
  }

  chooseQuestion(question: Consistency): void {
    this.#forget();
    this.state.setState({ question, ...UNJUDGED });
  }

  check(): void {
    this.#forget();
    const { text, reading, question } = this.state.getState();
    this.state.setState({ ...UNJUDGED, busy: "judging" });
    this.#checker.ask({ type: "check", text, reading, consistency: question }, (reply) =>
      this.#receive(reply),
    );
  }

  /** Ends the judging; what has been found stays. */
  stop(): void {
    const { busy } = this.state.getState();
    if (busy === null) return;
    this.#forget();
    this.state.setState({ busy: null, progress: null, stopped: busy !== "reading" });
  }

  /** Ends everything, for good. */
  close(): void {
    this.#forget();
  }

  #forget(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    this.#checker.stop();
  }

  #read(): void {
    const { text, reading } = this.state.getState();
    this.state.setState({ busy: "reading" });
    this.#checker.ask({ type: "read", text, reading }, (reply) => this.#receive(reply));
  }

  #receive(reply: CheckerReply): void {
    switch (reply.type) {
      case "read":
        return this.state.setState({ understood: reply, refusal: null, busy: null });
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
        return this.state.setState({ refusal: reply, busy: null, progress: null });
      case "standing":
        return;
      default:
        reply satisfies never;
    }
  }
}

/** Null when it unpacks to too much. */
async function textOf(file: File): Promise<string | null> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  if (first !== 0x1f || second !== 0x8b) return file.text();
  const reader = file
    .stream()
    .pipeThrough(new DecompressionStream("gzip"))
    .pipeThrough(new TextDecoderStream())
    .getReader();
  let text = "";
  while (text.length <= LARGEST) {
    const { done, value } = await reader.read();
    if (done) return text;
    text += value;
  }
  await reader.cancel();
  return null;
}

/** Whether a text is short enough to be shown in a field. */
export function isShowable(text: string): boolean {
  return text.length <= SHOWABLE;
}
