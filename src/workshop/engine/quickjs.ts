/**
 * One instance of QuickJS. It uses the raw exports of `quickjs-wasi`, because that package's wrapper keeps state outside
 * the instance's memory, where a snapshot would miss it. The imports below are all that a program can reach.
 */
import { EXCEPTION, UNDEFINED, type Exports, type Handle, type Value } from "./exports.ts";
import { JsonReader } from "./json-reader.ts";
import { JsonWriter } from "./json-writer.ts";
import { CONTEXT } from "./layout.ts";
import { LIMITS } from "./limits.ts";
import type { Line } from "./line.ts";
import { Memory } from "./memory.ts";
import { nextRandom, seedStream } from "./random-stream.ts";
import type { Snapshot } from "./snapshot.ts";

/** Carries a value that the program threw. */
export class Thrown extends Error {
  constructor(
    readonly value: Handle,
    /** Whether the value is the reason of a rejected promise that nothing handled. */
    readonly isRejection = false,
  ) {
    super("the program threw an error");
  }
}

/** Thrown when the host stops a program. */
export class Stopped extends Error {
  constructor(readonly limit: "work" | "jobs" | "output") {
    super(`the program exceeded its limit on ${limit}`);
  }
}

/** The programs' calendar starts on January 1, 2026, UTC. This is that time in ns since 1970. */
const EPOCH = 1_767_225_600_000_000_000n;
/** WASI's error number for a function that isn't supported. */
const ENOSYS = 52;
/** QuickJS's flags `JS_EVAL_FLAG_COMPILE_ONLY` and `JS_EVAL_FLAG_ASYNC`, which allows `await` at the top level. */
const PARSE_ONLY = (1 << 5) | (1 << 7);
/** The units of work that an interrupted program gets to unwind its stack, which produces a line number. */
const GRACE = 20;
/** The units of work that a call to the host costs, and that each character of JSON costs. */
const COST = { call: 1 / 1_024, character: 1 / 65_536 } as const;

/** The functions that the host provides to the runtime. QuickJS identifies each one by a name, which is its index here. */
const HOST_FUNCTIONS = ["random", "stringify", "spend"] as const;

export class QuickJs {
  /** The units of work left in this step. It's negative once the program has been interrupted. */
  fuel: number = LIMITS.work;
  /** The node's wall clock, in local µs. */
  #now = 0;
  /** The address of QuickJS's `JSContext`. */
  #context = 0;
  #wasm!: Exports;
  #memory!: Memory;
  #reader!: JsonReader;
  #writer!: JsonWriter;
  /** The rejected promises that have no handler yet, by address. Holding a promise keeps its address from being reused. */
  readonly #rejections = new Map<number, { promise: Handle; reason: Handle }>();

  constructor(private readonly engine: WebAssembly.Module) {
    this.#instantiate();
  }

  #instantiate(): void {
    const nothing = () => 0;
    const unsupported = () => ENOSYS;
    const { exports } = new WebAssembly.Instance(this.engine, {
      env: {
        host_call: (name: number, _length: number, _self: Handle, _count: number, list: number) =>
          this.#answer(name, list),
        host_module_load: nothing,
        host_module_normalize: nothing,
        host_get_timezone_offset: nothing,
        host_interrupt: () => {
          if (--this.fuel < -GRACE) throw new Stopped("work");
          return this.fuel < 0 ? 1 : 0;
        },
        host_promise_rejection: (promise: Handle, reason: Handle, isHandled: number) => {
          const wasm = this.#wasm;
          const key = wasm.qjs_get_value_ptr(promise);
          if (!isHandled) return void this.#rejections.set(key, { promise, reason });
          const known = this.#rejections.get(key);
          this.#rejections.delete(key);
          for (const value of [promise, reason, ...Object.values(known ?? {})])
            wasm.qjs_free_value(value as Handle);
        },
      },
      wasi_snapshot_preview1: {
        clock_time_get: (_clock: number, _precision: bigint, address: number) => {
          this.#memory.data.setBigUint64(address, EPOCH + BigInt(this.#now) * 1000n, true);
          return 0;
        },
        random_get: nothing,
        fd_close: unsupported,
        fd_fdstat_get: unsupported,
        fd_seek: unsupported,
        fd_write: unsupported,
      },
    });
    this.#wasm = exports as unknown as Exports;
    this.#memory = new Memory(this.#wasm);
    this.#reader = new JsonReader(this.#wasm, this.#memory);
    this.#writer = new JsonWriter(this.#wasm, this.#memory);
  }

  /** Runs a host function. Its arguments are the handles at the address `list`. */
  #answer(name: number, list: number): Handle {
    const wasm = this.#wasm;
    const memory = this.#memory;
    const called = HOST_FUNCTIONS[memory.bytes[name]!];
    this.#spend(COST.call);
    if (called === "random") return wasm.qjs_new_number(nextRandom(memory));
    const argument = memory.words[list >> 2]!;
    if (called === "spend") {
      this.#spend(COST.character * (wasm.qjs_get_float64(argument) >>> 0));
      return wasm.qjs_get_undefined();
    }
    const json = this.#writer.stringify(this.#context, argument);
    this.#spend(COST.character * this.#writer.written);
    return json ?? wasm.qjs_get_undefined();
  }

  /** Counts work that the interpreter doesn't see. If none is left, the interpreter stops at its next branch or call. */
  #spend(work: number): void {
    if (this.fuel > work) return void (this.fuel -= work);
    this.fuel = Math.min(this.fuel, 0);
    this.#memory.words[(this.#context >> 2) + CONTEXT.ticks] = 0;
  }

  /** Returns a function for the runtime to call. */
  hostFunction(name: (typeof HOST_FUNCTIONS)[number]): Handle {
    const memory = this.#memory;
    memory.bytes[memory.text] = HOST_FUNCTIONS.indexOf(name);
    return this.#wasm.qjs_new_host_function(memory.text, 1, 0);
  }

  /** Restarts the program's random stream. */
  seed(seed: number): void {
    seedStream(this.#memory, seed);
  }

  /** Starts an empty JavaScript runtime. An instance needs either this or {@link restore}. */
  initialize(): void {
    const wasm = this.#wasm;
    wasm._initialize();
    wasm.qjs_init();
    this.#context = wasm.qjs_get_context_ptr();
    wasm.qjs_set_memory_limit(LIMITS.memory);
    wasm.qjs_set_max_stack_size(LIMITS.stack);
    wasm.qjs_set_interrupt_handler(1);
    wasm.qjs_set_promise_rejection_handler(1);
  }

  /** Makes sure that the heap has this many free bytes. A memory that has grown needs a new instance for the next run. */
  reserve(bytes: number): void {
    this.#wasm.wasm_free(this.#wasm.wasm_malloc(bytes));
  }

  snapshot(previous: Snapshot | null): Snapshot {
    return this.#memory.snapshot(previous);
  }

  restore(snapshot: Snapshot): void {
    // A memory can't shrink, so a smaller snapshot needs a new instance.
    if (this.#memory.bytes.length > snapshot.size) this.#instantiate();
    this.#memory.restore(snapshot);
    this.#context = this.#wasm.qjs_get_context_ptr();
  }

  /** Resets the limits for a step that happens at `now` on the node's wall clock, in local µs. */
  beginStep(now: number): void {
    this.#now = Math.round(now);
    this.fuel = LIMITS.work;
    if (this.#rejections.size > 0) this.#rejections.clear();
  }

  /** Gives a program that has failed enough work and memory to describe its error. */
  relaxLimits(): void {
    this.fuel = LIMITS.work;
    this.#wasm.qjs_set_memory_limit(LIMITS.memory + 8 * LIMITS.output);
  }

  /** Runs a script and returns its value. @throws Thrown */
  evaluate(code: string, file: string, flags = 0): Handle {
    const [source, name] = [this.#memory.allocateText(code), this.#memory.allocateText(file)];
    const value = this.#wasm.qjs_eval(source.address, source.length, name.address, flags);
    this.#wasm.wasm_free(source.address);
    this.#wasm.wasm_free(name.address);
    return this.#check(value);
  }

  /** Runs trusted bytecode, given in hexadecimal, and returns its value. */
  load(hex: string): Handle {
    const { bytes, text } = this.#memory;
    const length = hex.length / 2;
    for (let i = 0; i < length; i++) bytes[text + i] = parseInt(hex.slice(2 * i, 2 * i + 2), 16);
    return this.#check(this.#wasm.qjs_eval_bytecode(text, length));
  }

  /** Checks a script's syntax without running it. @throws Thrown */
  parse(code: string, file: string): void {
    this.free(this.evaluate(code, file, PARSE_ONLY));
  }

  property(object: Handle, name: string): Handle {
    const { address } = this.#memory.allocateText(name);
    const value = this.#wasm.qjs_get_prop_string(object, address);
    this.#wasm.wasm_free(address);
    return this.#check(value);
  }

  string(text: string): Handle {
    const { address, length } = this.#memory.allocateText(text);
    const value = this.#wasm.qjs_new_string(address, length);
    this.#wasm.wasm_free(address);
    return this.#check(value);
  }

  /** Calls a function, frees its arguments, and returns its result. @throws Thrown */
  call(callee: Handle, ...values: Handle[]): Handle {
    const wasm = this.#wasm;
    const list = this.#memory.values;
    const memory = this.#memory.data;
    for (let i = 0; i < values.length; i++) memory.setUint32(list + 4 * i, values[i]!, true);
    const result = wasm.qjs_call(callee, callee, values.length, list);
    for (const value of values) wasm.qjs_free_value(value);
    return this.#check(result);
  }

  /**
   * Calls a function with a number, an optional line, and that line's JSON value if the host's reader can build it.
   * Returns the result as a string, or null if it's undefined. Every step makes this call, so it passes the values themselves, which saves allocating their handles.
   * @throws Thrown, Stopped
   */
  callForText(callee: Handle, number: number, line: Line | null): string | null {
    const wasm = this.#wasm;
    const context = this.#context;
    const second = line === null ? UNDEFINED : this.#stringValue(line.text);
    const { values } = this.#memory;
    const isRead = line !== null && this.#reader.read(context, line, values + 16);
    const { data } = this.#memory;
    const third = data.getBigInt64(values + 16, true);
    data.setBigInt64(values, wasm.JS_NewNumber(context, number), true);
    data.setBigInt64(values + 8, second, true);
    const count = isRead ? 3 : 2;
    const result = wasm.JS_Call(context, data.getBigInt64(callee, true), UNDEFINED, count, values);
    if (line !== null) wasm.JS_FreeValue(context, second);
    if (isRead) wasm.JS_FreeValue(context, third);
    if (result === EXCEPTION) throw new Thrown(wasm.qjs_get_exception());
    return result === UNDEFINED ? null : this.#takeText(result);
  }

  free(value: Handle): void {
    this.#wasm.qjs_free_value(value);
  }

  /** Converts a value to a string, and frees it. @throws Stopped if the string is far too long. */
  takeString(handle: Handle): string {
    return this.#takeText(this.#unwrap(handle));
  }

  #takeText(value: Value): string {
    const wasm = this.#wasm;
    const memory = this.#memory;
    const context = this.#context;
    const address = wasm.JS_ToCStringLen2(context, memory.values, value, 0);
    if (address === 0) throw new Thrown(wasm.qjs_get_exception());
    const length = memory.data.getUint32(memory.values, true);
    if (length > 2 * LIMITS.disk) throw new Stopped("output");
    const text = length === 0 ? "" : memory.readText(address, length);
    wasm.JS_FreeCString(context, address);
    wasm.JS_FreeValue(context, value);
    return text;
  }

  #stringValue(text: string): Value {
    const memory = this.#memory;
    if (!memory.fits(text)) return this.#unwrap(this.string(text));
    const value = this.#wasm.JS_NewStringLen(this.#context, memory.text, memory.writeText(text));
    if (value === EXCEPTION) throw new Thrown(this.#wasm.qjs_get_exception());
    return value;
  }

  /** Frees a handle, but not its value, which it returns. */
  #unwrap(handle: Handle): Value {
    const value = this.#memory.data.getBigInt64(handle, true);
    this.#wasm.wasm_free(handle);
    return value;
  }

  /**
   * Runs promise callbacks until none are left, and returns whether there were any.
   * @param rescue - A function that gets the reason of each unhandled rejection, and throws it if it's fatal.
   * @throws Thrown, Stopped
   */
  runJobs(rescue: Handle): boolean {
    const wasm = this.#wasm;
    let jobs = 0;
    for (; wasm.qjs_is_job_pending() || this.#rejections.size > 0; jobs++) {
      if (jobs >= LIMITS.jobs) throw new Stopped("jobs");
      if (!wasm.qjs_is_job_pending()) this.#reportRejection(rescue);
      else if (wasm.qjs_execute_pending_job() < 0) throw new Thrown(wasm.qjs_get_exception());
      if (this.fuel < 0) break;
    }
    if (this.fuel >= 0) return jobs > 0;
    // An interrupted async function rejects its promise with an error that has the line.
    const [rejection] = this.#rejections.values();
    throw rejection ? new Thrown(rejection.reason) : new Stopped("work");
  }

  #reportRejection(rescue: Handle): void {
    const [key, { promise, reason }] = this.#rejections.entries().next().value!;
    this.#rejections.delete(key);
    try {
      this.free(this.call(rescue, reason, promise));
    } catch (error) {
      throw error instanceof Thrown ? new Thrown(error.value, true) : error;
    }
  }

  #check(value: Handle): Handle {
    if (this.#wasm.qjs_is_exception(value)) throw new Thrown(this.#wasm.qjs_get_exception());
    return value;
  }
}
