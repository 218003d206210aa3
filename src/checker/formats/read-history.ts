/** Parses a history file. Detects the format from how the file starts, and the model from the functions it uses. */
import { unknownWord } from "../../sim/suggest.ts";
import { HistoryError } from "../history-error.ts";
import { modelFor } from "../models/for-history.ts";
import { modelNamed, MODELS } from "../models/index.ts";
import type { AnyModel } from "../models/model.ts";
import type { History } from "../operation.ts";
import type { ParseOptions } from "../parse-options.ts";
import { readClientOperations } from "./client-operations.ts";
import { looksLikeCsv, readCsv } from "./csv.ts";
import { EdnReader } from "./edn.ts";
import { ETCD_REMARK, readEtcd } from "./etcd.ts";
import type { HistoryEvent } from "./events.ts";
import { withInitial } from "./initial.ts";
import { looksLikeLog, readLog } from "./jepsen-log.ts";
import { eventOf } from "./jepsen-maps.ts";
import { historyOfEvents } from "./jepsen.ts";
import { fieldsOf, readJson } from "./json.ts";
import { keyValueExchange, readPorcupine } from "./porcupine.ts";

export interface ReadHistory {
  readonly history: History;
  /** The name of the detected file format. */
  readonly format: string;
  readonly model: AnyModel;
  /** A sentence explaining how the model was detected. Empty if the user chose the model. */
  readonly note: string;
  /** Other notes for the user on how the file was interpreted. Usually empty. */
  readonly remark: string;
}

type Parsed = Pick<ReadHistory, "history" | "format" | "remark">;

/** The maximum file size, in characters. Larger files are rejected. */
export const MAX_HISTORY_LENGTH = 50_000_000;
const MAX_LINES = 1_000_000;

export const FORMATS =
  "Jepsen's and Maelstrom's logs, EDN, JSON, and CSV, Elle's transactions, Porcupine's key–value histories, etcd's robustness reports, and Netsplit's JSON";

/**
 * Parses a history in any supported format and selects its model.
 *
 * @throws HistoryError with a one-sentence message and, if applicable, the line number.
 */
export function readHistory(text: string, options: ParseOptions = {}): ReadHistory {
  if (text.length > MAX_HISTORY_LENGTH)
    throw new HistoryError(
      0,
      `the history has ${text.length} characters; the limit is ${MAX_HISTORY_LENGTH}`,
    );
  if (text.trim() === "")
    throw new HistoryError(0, `the history is empty; supported formats are ${FORMATS}`);
  const lines = text.split("\n");
  if (lines.length > MAX_LINES)
    throw new HistoryError(0, `the history has ${lines.length} lines; the limit is ${MAX_LINES}`);
  const { history, format, remark } = readAs(text, lines, options);
  const { model, note } =
    options.model === undefined
      ? modelFor(history)
      : { model: chosenModel(options.model), note: "" };
  return {
    history: { ...withInitial(history, model, options.initial ?? ""), model: model.id },
    format,
    model,
    note,
    remark,
  };
}

function chosenModel(id: string): AnyModel {
  const model = modelNamed(id);
  if (model) return model;
  throw new HistoryError(
    0,
    unknownWord(
      "model",
      id,
      MODELS.map((other) => other.id),
    ),
  );
}

function readAs(text: string, lines: readonly string[], options: ParseOptions): Parsed {
  const first = lines.find((line) => line.trim() !== "")!;
  if (/^\s*(\{\s*"|\[\s*(\{\s*"|\]\s*$))/.test(text)) return readAsJson(text, options);
  if (looksLikeLog(text, first))
    return { ...historyOfEvents(readLog(lines), options), format: "Jepsen log" };
  if (/^\s*[[({#;]/.test(first)) {
    const events = readEdn(text);
    const read = historyOfEvents(events, options);
    return { ...read, format: dialectOf(events, read.history) };
  }
  if (looksLikeCsv(first)) return { ...historyOfEvents(readCsv(lines), options), format: "CSV" };
  throw new HistoryError(
    lines.indexOf(first) + 1,
    `unrecognized history format; supported formats are ${FORMATS}`,
  );
}

function readAsJson(text: string, options: ParseOptions): Parsed {
  const json = readJson(text);
  const { items, lines } = json;
  const first = fieldsOf(items[0]);
  if ("type" in first || "valid?" in first) {
    const events = items.map((item, i) => eventOf(item, lines[i] ?? 0));
    return { ...historyOfEvents(events, options), format: "Jepsen JSON" };
  }
  if ("Type" in fieldsOf(first["Input"]))
    return { history: readEtcd(json), format: "etcd robustness report", remark: ETCD_REMARK };
  if ("Input" in first)
    return { history: readPorcupine(json, keyValueExchange), format: "Porcupine JSON", remark: "" };
  return { history: readClientOperations(items, lines), format: "Netsplit JSON", remark: "" };
}

/** Parses EDN events, given either as a sequence of maps or inside a single vector or list. */
function readEdn(text: string): HistoryEvent[] {
  const reader = new EdnReader(text);
  const events: HistoryEvent[] = [];
  const close = reader.takes("[") ? "]" : reader.takes("(") ? ")" : null;
  while (reader.more()) {
    if (close !== null && reader.takes(close)) {
      if (reader.more())
        throw new HistoryError(reader.line, "unexpected text after the end of the history");
      return events;
    }
    const { line } = reader;
    events.push(eventOf(reader.value(), line));
  }
  if (close !== null) throw new HistoryError(reader.line, `“${close}” is missing at the end`);
  return events;
}

function dialectOf(events: readonly HistoryEvent[], { operations }: History): string {
  if (operations.some(({ f }) => f === "txn")) return "Elle EDN";
  if (events.some(({ key }) => key !== null)) return "Porcupine key–value EDN";
  return "Jepsen EDN";
}
