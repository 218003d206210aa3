import { useState } from "react";
import { actionsFor } from "../../store/menu-actions.ts";
import { getTraces } from "../../store/traces.ts";
import { isInReach, type PacketFrame, type TraceRow } from "../../../worker/messages/frame.ts";
import { useHasCauses, useLab, usePage, useRun, useWording } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { Mark } from "../../components/Mark.tsx";
import { brief, seconds, written } from "../times.ts";
import { Actions } from "./Actions.tsx";
import { Amount } from "./Amount.tsx";
import styles from "./Inspect.module.css";

/** Shows a message's payload and progress, and the actions available while it's in flight. */
export function MessageInspector({ id }: { readonly id: number }) {
  const lab = useLab();
  const packet = useRun((run) => run.packets.get(id));
  const time = useRun((run) => run.time);
  const [delay, setDelay] = useState(200_000);
  const run = usePage((page) => page.shown);
  const manifest = usePage((page) => page.manifest);
  const hasCauses = useHasCauses();
  // For a recording of a real system, always show the message's trace events, which have the real times. Its progress
  // on the canvas would mislead, because the canvas slows messages down.
  if (!packet || manifest?.recording) return <MessageHistory id={id} />;
  const { view, from, to, waits } = packet;
  const percent = Math.round(progressAt(packet, time) * 100);
  return (
    <>
      <header className={styles.head}>
        <Mark tone={view.tone} glyph={view.glyph} />
        <h2>{view.label}</h2>
        <span className={styles.badge}>m{id}</span>
      </header>
      <dl className={styles.fields}>
        <div>
          <dt>Route</dt>
          <dd>
            {from} → {to}
          </dd>
        </div>
        <div>
          <dt>Sent</dt>
          <dd>{seconds(packet.sent)}</dd>
        </div>
        <div>
          <dt>{waits === null ? "Arrives" : "Waiting for"}</dt>
          <dd>
            {waits === null
              ? `${seconds(packet.arrives)} (in ${brief(Math.max(0, packet.arrives - time))})`
              : { user: "you to deliver it", node: to, retransmission: "a retransmission" }[waits]}
          </dd>
        </div>
      </dl>
      {isInReach(packet) && (
        <div className={styles.amounts}>
          <Amount
            label="Progress"
            text={`${percent}%`}
            hint="40%"
            onText={(text) =>
              void lab.interventions.tryIntervene(
                `move m${id} ${text.endsWith("%") ? text : `${text}%`}`,
              )
            }
            min={0}
            max={100}
            step={1}
            value={percent}
            write={formatPercent}
          />
        </div>
      )}
      <Actions
        name="Actions for this message"
        actions={manifest ? actionsFor({ type: "message", id }, run, manifest) : []}
      />
      {isInReach(packet) && (
        <div role="group" aria-label="Delay this message" className={styles.buttons}>
          <Button
            small
            onClick={() => void lab.interventions.tryIntervene(`delay m${id} ${written(delay)}`)}
          >
            Delay by
          </Button>
          <select
            aria-label="Delay duration"
            value={delay}
            onChange={(event) => setDelay(Number(event.target.value))}
          >
            {[50_000, 100_000, 200_000, 500_000, 1_000_000].map((value) => (
              <option key={value} value={value}>
                {brief(value)}
              </option>
            ))}
          </select>
        </div>
      )}
      <section>
        <h3>Payload</h3>
        <dl className={styles.fields}>
          {view.fields.map((field) => (
            <div key={field.name}>
              <dt>{field.name}</dt>
              <dd>{field.value}</dd>
            </div>
          ))}
        </dl>
      </section>
      <div className={styles.buttons}>
        {hasCauses ? (
          <Button small onClick={() => lab.explanations.showCauses(packet.cause)}>
            Show cause
          </Button>
        ) : (
          <Button small onClick={() => void getTraces(lab).showMessage(id)}>
            Trace its request
          </Button>
        )}
      </div>
    </>
  );
}

const formatPercent = (value: number): string => `${value}%`;

/** Returns how far a message has traveled along its link, from 0 to 1. */
function progressAt({ progress, since, arrives, waits }: PacketFrame, time: number): number {
  if (waits !== null) return waits === "retransmission" ? 0 : 1;
  const span = arrives - since;
  const gone = span <= 0 ? 1 : Math.max(0, Math.min(1, (time - since) / span));
  return progress + (1 - progress) * gone;
}

/** Lists the events of a message that is no longer in flight. Clicking one jumps to it. */
function MessageHistory({ id }: { readonly id: number }) {
  const lab = useLab();
  const rows = usePage((page) => page.shown.rows);
  const wording = useWording();
  const events: TraceRow[] = rows.all.filter((row) => row.message === id);
  const last = events.at(-1);
  if (!last) return <p className={styles.quiet}>{`Message m${id} isn’t in flight right now.`}</p>;
  return (
    <>
      <header className={styles.head}>
        <h2>{events[0]?.label}</h2>
        <span className={styles.badge}>m{id}</span>
      </header>
      <ol className={styles.story}>
        {events.map((row) => (
          <li key={row.id}>
            <button type="button" onClick={() => void lab.playbackControls.visit(row.id)}>
              <span className={styles.number}>{seconds(row.time)}</span>
              {row[wording] || row.label}
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}
