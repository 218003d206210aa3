import { RotateCcw } from "lucide-react";
import { HOLD, isHeld, STALL } from "../../store/menu-actions.ts";
import { duration, formatScriptLatency } from "../../store/latency.ts";
import { isCut, isStalled, percent, parseScriptTime, resetLines } from "../../store/scripts.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { Segmented } from "../../components/Segmented.tsx";
import { Amount } from "./Amount.tsx";
import styles from "./Inspect.module.css";

/** The latency slider is logarithmic, from 1 ms (10^0) to 10 s (10^4). */
const LATENCY_RANGE = { min: 0, max: 4, step: 0.05 };
const PERCENT_RANGE = { min: 0, max: 100, step: 1 };

const toPower = (micros: number): number => Math.log10(Math.max(1_000, micros) / 1_000);
/** Converts a slider position to simulated µs, rounded to two significant digits. */
const fromPower = (power: number): number =>
  Math.round(Number((10 ** power).toPrecision(2)) * 1_000);
const formatPercent = (value: number): string => `${value}%`;
const withPercentSign = (text: string): string => (text.endsWith("%") ? text : `${text}%`);

interface LatencyProps {
  readonly from: string;
  readonly to: string;
  readonly label: string;
}

/** Sets the latency of one direction of a link. */
export function Latency({ from, to, label }: LatencyProps) {
  const lab = useLab();
  const condition = usePage((page) =>
    page.shown.network.conditions.find(
      (condition) => condition.from === from && condition.to === to,
    ),
  );
  if (!condition) return null;
  const { delay } = condition;
  return (
    <Amount
      label={label}
      text={condition.latency}
      hint="40ms..60ms"
      onText={(text) => void lab.interventions.tryIntervene(`latency ${from}>${to} ${text}`)}
      {...LATENCY_RANGE}
      value={toPower(delay.middle)}
      write={(power) => formatScriptLatency({ ...delay, ...scaled(delay, fromPower(power)) })}
    />
  );
}

/**
 * The controls for one direction of a link: latency, loss, duplication, ordering, and buttons to cut, stall, or hold
 * it.
 */
export function Direction({ from, to }: { readonly from: string; readonly to: string }) {
  const lab = useLab();
  const run = usePage((page) => page.shown);
  const link = `${from}>${to}`;
  const cut = isCut(run, from, to);
  const stalls = usePage((page) => page.manifest?.stalls === true);
  const held = isHeld(run, from, to);
  const condition = run.network.conditions.find(
    (condition) => condition.from === from && condition.to === to,
  );
  const latency = condition?.delay ?? { middle: 0, jitter: 0, tail: false };
  const reset = condition ? resetLines(condition) : null;
  const act = (line: string): void => void lab.interventions.tryIntervene(line);
  return (
    <section className={styles.direction} data-changed={reset !== null}>
      <h3>
        {from} → {to}{" "}
        {cut && (
          <small className={styles.bad}>{isStalled(run, from, to) ? "stalled" : "cut"}</small>
        )}
        {held && <small> held</small>}
        {reset !== null && <small> modified</small>}
      </h3>
      {condition && (
        <div className={styles.amounts}>
          <Latency from={from} to={to} label="Latency" />
          <Amount
            label={latency.tail ? "Tail latency" : "Jitter"}
            text={`${latency.tail ? "+" : "±"}${duration(latency.jitter)}`}
            hint="20ms"
            onText={(text) => {
              const jitter = parseScriptTime(text.replace(/^[±+]/, ""));
              if (jitter === null)
                lab.notifications.toast("Enter a duration, such as 20ms.", "wrong");
              else act(`latency ${link} ${formatScriptLatency({ ...latency, jitter })}`);
            }}
            min={0}
            max={100}
            step={1}
            value={latency.middle === 0 ? 0 : (100 * latency.jitter) / latency.middle}
            write={(part) => duration(Math.round((latency.middle * part) / 100 / 1_000) * 1_000)}
          />
          <Amount
            label="Loss rate"
            text={percent(condition.loss)}
            hint="5%"
            onText={(text) => act(`loss ${link} ${withPercentSign(text)}`)}
            {...PERCENT_RANGE}
            value={condition.loss * 100}
            write={formatPercent}
          />
          <Amount
            label="Duplication rate"
            text={percent(condition.duplication)}
            hint="5%"
            onText={(text) => act(`duplication ${link} ${withPercentSign(text)}`)}
            {...PERCENT_RANGE}
            value={condition.duplication * 100}
            write={formatPercent}
          />
          <Segmented
            name="Ordering"
            showName
            choices={[
              { value: "any", label: "Unordered" },
              { value: "fifo", label: "FIFO" },
            ]}
            value={condition.order}
            onChange={(order) => act(`order ${link} ${order}`)}
          />
        </div>
      )}
      <div className={styles.buttons}>
        <Button small onClick={() => act(`${cut ? "heal" : "cut"} ${link}`)}>
          {`${cut ? "Heal" : "Cut"} ${from} → ${to}`}
        </Button>
        {stalls && !cut && (
          <Button small title={STALL} onClick={() => act(`stall ${link}`)}>
            {`Stall ${from} → ${to}`}
          </Button>
        )}
        <Button small title={HOLD} onClick={() => act(`${held ? "release" : "hold"} ${link}`)}>
          {held ? "Release messages" : "Hold messages"}
        </Button>
        {reset !== null && (
          <Button small onClick={() => act(reset)}>
            <RotateCcw aria-hidden="true" />
            Reset to default
          </Button>
        )}
      </div>
    </section>
  );
}

/**
 * Returns a link's latency settings with the typical latency (`middle`) set to `to`. The jitter is scaled by the same
 * factor, unless the link has a long-tailed latency distribution (`tail`).
 */
function scaled(
  { middle, jitter, tail }: { middle: number; jitter: number; tail: boolean },
  to: number,
): { readonly middle: number; readonly jitter: number } {
  const part = tail || middle === 0 ? jitter : (jitter * to) / middle;
  return { middle: to, jitter: Math.round(part / 1_000) * 1_000 };
}
