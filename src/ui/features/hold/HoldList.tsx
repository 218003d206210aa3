import { Copy, Trash2 } from "lucide-react";
import { useEffect, useId, useRef, useState, type KeyboardEvent } from "react";
import { listHeldItems, type HeldItem } from "../../store/held-items.ts";
import { isHolding } from "../../store/scripts.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { Mark } from "../../components/Mark.tsx";
import { brief } from "../times.ts";
import styles from "./Hold.module.css";
import { timerName } from "../../../sim/text/timer-name.ts";

/** The maximum number of pending messages and timers to list. Any others appear only as a count. */
const MAX_ROWS = 100;

/**
 * Lists the pending messages and timers for manual delivery, in the order they would occur automatically. The list is
 * a single tab stop: the arrow keys select a row, Enter delivers or fires it, Delete drops it, and 2 duplicates it.
 */
export function HoldList() {
  const lab = useLab();
  const run = usePage((page) => page.shown);
  const nodes = usePage((page) => page.manifest?.nodes) ?? [];
  const [nodeFilter, setNodeFilter] = useState<string | null>(null);
  const [chosen, setChosen] = useState<string | null>(null);
  const list = useRef<HTMLOListElement>(null);
  /** The index of the focused row, used to restore the focus after that row is removed. */
  const focused = useRef<number | null>(null);
  const heading = useId();

  const all = listHeldItems(run, nodeFilter);
  const rows = all.slice(0, MAX_ROWS);
  const current = Math.max(
    0,
    rows.findIndex((row) => row.key === chosen),
  );

  const buttons = (): HTMLElement[] => [
    ...(list.current?.querySelectorAll<HTMLElement>("[data-deliver]") ?? []),
  ];
  const keys = rows.map((row) => row.key).join(" ");
  // When the focused row is removed, focus its neighbor. Otherwise the focus would jump to the top of the page.
  useEffect(() => {
    const at = focused.current;
    if (at === null || list.current?.contains(document.activeElement)) return;
    const now = buttons();
    (now[Math.min(at, now.length - 1)] ?? list.current)?.focus();
  }, [keys]);

  useEffect(() => {
    const element = list.current;
    const onFocusIn = ({ target }: FocusEvent): void => {
      const row = target instanceof Element ? target.closest("li") : null;
      focused.current = row && element ? [...element.children].indexOf(row) : 0;
    };
    // Forget the focused row when the user moves the focus out of the list. If the row was removed instead,
    // `relatedTarget` is null and the row's index is kept.
    const onFocusOut = ({ relatedTarget }: FocusEvent): void => {
      if (relatedTarget instanceof Node && !element?.contains(relatedTarget))
        focused.current = null;
    };
    element?.addEventListener("focusin", onFocusIn);
    element?.addEventListener("focusout", onFocusOut);
    return () => {
      element?.removeEventListener("focusin", onFocusIn);
      element?.removeEventListener("focusout", onFocusOut);
    };
  }, []);

  const act = (row: HeldItem, action: "deliver" | "drop" | "duplicate"): void => {
    if (row.type === "message") void lab.interventions.tryIntervene(`${action} m${row.packet.id}`);
    else if (action === "deliver")
      void lab.interventions.tryIntervene(`fire ${row.node} ${row.timer.label}`);
  };
  const key = (event: KeyboardEvent, row: HeldItem, at: number): void => {
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: rows.length - 1 }[event.key];
    if (to !== undefined) buttons()[Math.max(0, Math.min(rows.length - 1, to))]?.focus();
    else if (event.key === "Delete" || event.key === "Backspace") act(row, "drop");
    else if (event.key === "2") act(row, "duplicate");
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  return (
    <section aria-labelledby={heading} className={styles.hold}>
      <header>
        <h2 id={heading}>Pending messages</h2>
        <span className={styles.count}>{all.length}</span>
        <select
          aria-label="Filter by node"
          value={nodeFilter ?? ""}
          onChange={(event) => setNodeFilter(event.target.value === "" ? null : event.target.value)}
        >
          <option value="">All nodes</option>
          {nodes.map(({ id }) => (
            <option key={id}>{id}</option>
          ))}
        </select>
        <Button
          small
          title={isHolding(run) ? "Resume automatic delivery (G)" : "Resume automatic delivery"}
          onClick={() => void lab.interventions.tryIntervene("release all; release timers")}
        >
          Resume automatic delivery
        </Button>
      </header>
      {/* The list itself takes the focus after its last row is removed. */}
      <ol ref={list} tabIndex={-1} aria-label="Pending messages">
        {rows.map((row, at) => (
          <Row
            key={row.key}
            row={row}
            time={run.time}
            stop={at === current}
            onFocus={() => setChosen(row.key)}
            onAct={(action) => act(row, action)}
            onKey={(event) => key(event, row, at)}
          />
        ))}
      </ol>
      {rows.length === 0 && <p>No messages are in flight. Resume playback or fire a timer.</p>}
      {all.length > MAX_ROWS && <p>{`And ${all.length - MAX_ROWS} more.`}</p>}
    </section>
  );
}

interface RowProps {
  readonly row: HeldItem;
  readonly time: number;
  /** Whether this is the one row in the list that the Tab key focuses. */
  readonly stop: boolean;
  readonly onFocus: () => void;
  readonly onAct: (action: "deliver" | "drop" | "duplicate") => void;
  readonly onKey: (event: KeyboardEvent) => void;
}

function Row({ row, time, stop, onFocus, onAct, onKey }: RowProps) {
  const lab = useLab();
  const point = (): void =>
    lab.selection.point(
      row.type === "message"
        ? { type: "message", id: row.packet.id }
        : { type: "node", id: row.node },
    );
  const tabIndex = stop ? 0 : -1;
  const due = row.at - time;
  if (row.type === "timer") {
    const { waits } = row.timer;
    const label = timerName(row.timer.label);
    const when = waits ? `overdue ${brief(-due)}` : `due in ${brief(Math.max(0, due))}`;
    return (
      <li
        data-waits={waits}
        onPointerEnter={point}
        onPointerLeave={() => lab.selection.point(null)}
      >
        <span className={styles.clock} aria-hidden="true" />
        <span className={styles.what}>
          {label}
          <small>
            {row.node} · {when}
          </small>
        </span>
        <Button
          small
          data-deliver={row.key}
          tabIndex={tabIndex}
          aria-label={`Fire now: ${row.node}’s ${label}, ${when}`}
          onFocus={() => {
            onFocus();
            point();
          }}
          onBlur={() => lab.selection.point(null)}
          onKeyDown={onKey}
          onClick={() => onAct("deliver")}
        >
          Fire now
        </Button>
      </li>
    );
  }
  const { id, from, to, view, waits, sent } = row.packet;
  const when = waits === "user" ? `${brief(time - sent)} old` : `in ${brief(Math.max(0, due))}`;
  const name = `${view.label} from ${from} to ${to}, m${id}`;
  return (
    <li
      data-waits={waits === "user"}
      onPointerEnter={point}
      onPointerLeave={() => lab.selection.point(null)}
    >
      <Mark tone={view.tone} glyph={view.glyph} />
      <span className={styles.what}>
        {view.label}
        <small>
          {from} → {to} · {when}
        </small>
      </span>
      <Button
        small
        data-deliver={row.key}
        tabIndex={tabIndex}
        aria-label={
          waits === "user" ? `Deliver ${name}, waiting, ${when}` : `Deliver ${name}, ${when}`
        }
        onFocus={() => {
          onFocus();
          point();
        }}
        onBlur={() => lab.selection.point(null)}
        onKeyDown={onKey}
        onClick={() => onAct("deliver")}
      >
        Deliver
      </Button>
      <Button
        variant="plain"
        small
        tabIndex={tabIndex}
        aria-label={`Drop ${name}`}
        title="Drop (Delete)"
        onClick={() => onAct("drop")}
      >
        <Trash2 aria-hidden="true" />
      </Button>
      <Button
        variant="plain"
        small
        tabIndex={tabIndex}
        aria-label={`Duplicate ${name}`}
        title="Duplicate (2)"
        onClick={() => onAct("duplicate")}
      >
        <Copy aria-hidden="true" />
      </Button>
    </li>
  );
}
