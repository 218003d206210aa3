import { useRef, useState, type PointerEvent } from "react";
import { createPortal } from "react-dom";
import { KINDS, type Kind } from "../../../sandbox/design/kinds.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { asWritten, NamesContext } from "../../components/names-context.ts";
import { getDesigns } from "../../store/designs.ts";
import styles from "./ComponentPalette.module.css";
import { KindPicture } from "./KindPicture.tsx";

/** The kinds that most designs need come first, so that they show without scrolling. */
const COMMON: readonly Kind[] = ["users", "balancer", "service", "cache", "sql", "queue", "worker"];
const ORDER = [...new Set([...COMMON, ...(Object.keys(KINDS) as Kind[])])];
/** A press becomes a drag after this many CSS pixels. */
const DRAG_DISTANCE = 8;

interface Point {
  readonly x: number;
  readonly y: number;
}

/** The components that the user can add, by pressing one or by dragging it to the canvas. */
export function ComponentPalette() {
  return (
    <NamesContext value={asWritten}>
      <section aria-label="Components" className={styles.palette}>
        {ORDER.map((kind) => (
          <Item key={kind} kind={kind} />
        ))}
      </section>
    </NamesContext>
  );
}

function Item({ kind }: { readonly kind: Kind }) {
  const lab = useLab();
  const isOpen = usePage((page) => page.manifest?.design !== undefined);
  const start = useRef<Point | null>(null);
  const wasDragged = useRef(false);
  const [dragged, setDragged] = useState<Point | null>(null);
  const { label, help } = KINDS[kind];
  const stop = (): void => {
    start.current = null;
    setDragged(null);
  };
  const move = ({ clientX: x, clientY: y }: PointerEvent): void => {
    if (!start.current) return;
    wasDragged.current ||= Math.hypot(x - start.current.x, y - start.current.y) > DRAG_DISTANCE;
    if (wasDragged.current) setDragged({ x, y });
  };
  const drop = ({ clientX, clientY, currentTarget }: PointerEvent): void => {
    if (start.current && wasDragged.current) {
      const place = lab.page.getState().placeAt?.(clientX, clientY);
      if (place) void getDesigns(lab).add(kind, place);
      // A hand that slips while it clicks still means a click.
      else if (currentTarget.contains(document.elementFromPoint(clientX, clientY)))
        wasDragged.current = false;
    }
    stop();
  };
  return (
    <>
      <button
        type="button"
        disabled={!isOpen}
        aria-label={`Add ${label}`}
        title={help.split(". ")[0]}
        onPointerDown={(event) => {
          if (event.button !== 0) return;
          start.current = { x: event.clientX, y: event.clientY };
          wasDragged.current = false;
          event.currentTarget.setPointerCapture(event.pointerId);
        }}
        onPointerMove={move}
        onPointerUp={drop}
        onPointerCancel={stop}
        onKeyDown={(event) => event.key === "Escape" && stop()}
        onClick={({ detail }) => {
          if (detail === 0 || !wasDragged.current) void getDesigns(lab).add(kind);
        }}
      >
        <KindPicture kind={kind} />
        {label}
      </button>
      {dragged &&
        createPortal(
          <div className={styles.dragged} style={{ left: dragged.x, top: dragged.y }}>
            <KindPicture kind={kind} />
          </div>,
          document.body,
        )}
    </>
  );
}
